/** `storm-lab completion SHELL` prints a shell completion script, which calls `storm-lab complete` for candidates. */

import type { CommandContext, CommandSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";

const scriptUses = {
  bash: { en: "load with eval in ~/.bashrc", zh: "在 ~/.bashrc 里用 eval 读取" },
  zsh: { en: "load with eval in ~/.zshrc", zh: "在 ~/.zshrc 里用 eval 读取" },
  fish: { en: "save in ~/.config/fish/completions", zh: "写到 ~/.config/fish/completions" },
  powershell: { en: "load with Invoke-Expression in $PROFILE", zh: "在 $PROFILE 里用 Invoke-Expression 读取" },
};

export const completionCommand = defineCommand({
  name: "completion",
  summary: {
    en: "print a completion script for bash, zsh, fish or PowerShell",
    zh: "打印 bash、zsh、fish 或 PowerShell 的补全脚本",
  },
  description: {
    en:
      "Completes commands and options, as well as existing clusters, their nodes and processes, running topologies and " +
      'error codes. To enable it in the current shell, run `eval "$(storm-lab completion bash)"`; to enable it ' +
      "permanently, add the same line to ~/.bashrc or ~/.zshrc. fish reads ~/.config/fish/completions/storm-lab.fish. " +
      "For PowerShell, run: storm-lab completion powershell | Out-String | Invoke-Expression",
    zh:
      '可补全命令、选项，以及现有的集群及其节点和进程、运行中的 topology 和错误码。在当前 shell 中启用：`eval "$(storm-lab completion bash)"`；如需永久启用，请将该行加入 ' +
      "~/.bashrc 或 ~/.zshrc。fish 会读取 ~/.config/fish/completions/storm-lab.fish。PowerShell 请运行：storm-lab completion " +
      "powershell | Out-String | Invoke-Expression",
  },
  subcommands: (["bash", "zsh", "fish", "powershell"] as const).map(
    (shell): CommandSpec => ({
      name: shell,
      summary: { en: `print the completion script for ${shell}`, zh: `打印 ${shell} 的补全脚本` },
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
    en: "print completions for the last word (called by the shell)",
    zh: "打印最后一个词的补全候选；由 shell 调用",
  },
  hidden: true,
  takesRest: true,
  run: (context, { rest }) => complete(context, rest),
});

async function complete(context: CommandContext, given: readonly string[]): Promise<void> {
  const { computeCompletion } = await import("../../completion/candidates.ts");
  // PowerShell sends a space for an empty word.
  const typed = (given.at(-1) ?? "").trimStart();
  const rest = [...given.slice(0, -1), typed];
  const { candidates, kind } = computeCompletion(rest, context.commandTable);
  for (const { value, summary } of candidates)
    context.stdout.write(summary === null ? `${value}\n` : `${value}\t${summary[context.globals.language]}\n`);
  if (kind === "file") context.stdout.write(":files\n");
  else if (kind !== null) {
    const { listDynamicCandidates } = await import("../../completion/dynamic-candidates.ts");
    const values = await listDynamicCandidates(kind, rest, context);
    for (const value of values.filter((name) => name.startsWith(typed))) context.stdout.write(`${value}\n`);
  }
}
