/** `storm-lab completion SHELL` prints a shell completion script, which calls `storm-lab complete` for candidates. */

import type { CommandContext, CommandSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";

const scriptUses = {
  bash: { en: "to be read with eval in ~/.bashrc", zh: "在 ~/.bashrc 里用 eval 读取" },
  zsh: { en: "to be read with eval in ~/.zshrc", zh: "在 ~/.zshrc 里用 eval 读取" },
  fish: { en: "into ~/.config/fish/completions", zh: "写到 ~/.config/fish/completions" },
  powershell: { en: "to be read with Invoke-Expression in $PROFILE", zh: "在 $PROFILE 里用 Invoke-Expression 读取" },
};

export const completionCommand = defineCommand({
  name: "completion",
  summary: {
    en: "print a script that lets bash, zsh, fish or PowerShell complete commands, options and names",
    zh: "打印补全脚本，让 bash、zsh、fish 或 PowerShell 能补全命令、选项和名字",
  },
  description: {
    en:
      "Besides commands and options it completes existing clusters, their nodes and processes, running topologies, and error " +
      'codes. For this shell only: eval "$(storm-lab completion bash)"; for every shell, put the same line into ~/.bashrc or ~/.zshrc. ' +
      "fish reads ~/.config/fish/completions/storm-lab.fish. " +
      "For PowerShell: storm-lab completion powershell | Out-String | Invoke-Expression",
    zh:
      "除了命令和选项，还能补全现有的集群、它们的节点和进程、正在运行的 topology，以及错误码。" +
      '只用于当前 shell：eval "$(storm-lab completion bash)"；想每次都有，' +
      "就把这一行写进 ~/.bashrc 或 ~/.zshrc。fish 读取 ~/.config/fish/completions/storm-lab.fish。" +
      "PowerShell 用：storm-lab completion powershell | Out-String | Invoke-Expression",
  },
  subcommands: (["bash", "zsh", "fish", "powershell"] as const).map(
    (shell): CommandSpec => ({
      name: shell,
      summary: { en: `print it for ${shell}`, zh: `打印 ${shell} 的补全脚本` },
      examples: [[`completion ${shell}`, scriptUses[shell]]],
      run: async ({ stdout }) => {
        stdout.write((await import("../../completion/scripts.ts")).completionScripts[shell]);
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

async function complete(context: CommandContext, given: readonly string[]): Promise<void> {
  const [{ computeCompletion }, { commandTable }] = await Promise.all([
    import("../../completion/candidates.ts"),
    import("../../command-table.ts"),
  ]);
  // PowerShell sends a space for an empty word.
  const typed = (given.at(-1) ?? "").trimStart();
  const rest = [...given.slice(0, -1), typed];
  const { candidates, kind } = computeCompletion(rest, commandTable);
  for (const { value, summary } of candidates)
    context.stdout.write(summary === null ? `${value}\n` : `${value}\t${summary[context.globals.language]}\n`);
  if (kind === "file") context.stdout.write(":files\n");
  else if (kind !== null) {
    const { listDynamicCandidates } = await import("../../completion/dynamic-candidates.ts");
    const values = await listDynamicCandidates(kind, rest, context);
    for (const value of values.filter((name) => name.startsWith(typed))) context.stdout.write(`${value}\n`);
  }
}
