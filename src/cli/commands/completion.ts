/** `storm-lab completion SHELL` prints the script that completes commands in a shell. That script then asks `complete`. */

import type { CommandContext, CommandSpec } from "../command.ts";
import { defineCommand } from "../define-command.ts";

export const completionCommand = defineCommand({
  name: "completion",
  summary: {
    en: "print a script that lets bash, zsh or fish complete commands, options and names",
    zh: "打印补全脚本，让 bash、zsh 或 fish 能补全命令、选项和名字",
  },
  description: {
    en:
      "Besides commands and options it completes clusters that are there, their nodes and processes, topologies that run, and error " +
      'codes. For this shell only: eval "$(storm-lab completion bash)"; for every shell, put the same line into ~/.bashrc or ~/.zshrc. ' +
      "fish reads ~/.config/fish/completions/storm-lab.fish.",
    zh:
      "除了命令和选项，还能补全现有的集群、它们的节点和进程、正在运行的 topology，以及错误码。" +
      '只用于当前 shell：eval "$(storm-lab completion bash)"；想每次都有，' +
      "就把这一行写进 ~/.bashrc 或 ~/.zshrc。fish 读取 ~/.config/fish/completions/storm-lab.fish。",
  },
  subcommands: (["bash", "zsh", "fish"] as const).map(
    (shell): CommandSpec => ({
      name: shell,
      summary: { en: `print it for ${shell}`, zh: `打印 ${shell} 的补全脚本` },
      examples: [
        [
          `completion ${shell}`,
          shell === "fish"
            ? { en: "into ~/.config/fish/completions", zh: "写到 ~/.config/fish/completions" }
            : { en: `to be read with eval in ~/.${shell}rc`, zh: `在 ~/.${shell}rc 里用 eval 读取` },
        ],
      ],
      run: async ({ stdout }) => {
        stdout.write((await import("../completion/scripts.ts")).completionScripts[shell]);
      },
    }),
  ),
});

export const completeCommand = defineCommand({
  name: "complete",
  summary: {
    en: "print the completions of the last word; shells call this",
    zh: "打印最后一个词的补全候选；由 shell 调用",
  },
  hidden: true,
  takesRest: true,
  run: (context, { rest }) => complete(context, rest),
});

async function complete(context: CommandContext, rest: readonly string[]): Promise<void> {
  const [{ computeCompletion }, { commandTable }] = await Promise.all([
    import("../completion/candidates.ts"),
    import("../command-table.ts"),
  ]);
  const typed = rest.at(-1) ?? "";
  const { candidates, kind } = computeCompletion(rest, commandTable);
  for (const { value, summary } of candidates)
    context.stdout.write(summary === null ? `${value}\n` : `${value}\t${summary[context.globals.language]}\n`);
  if (kind === "file") context.stdout.write(":files\n");
  else if (kind !== null) {
    const { listDynamicCandidates } = await import("../completion/dynamic-candidates.ts");
    const values = await listDynamicCandidates(kind, rest, context);
    for (const value of values.filter((name) => name.startsWith(typed))) context.stdout.write(`${value}\n`);
  }
}
