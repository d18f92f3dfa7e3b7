/** `storm-lab path add|remove` adds `storm-lab` to the user's PATH, or removes it. */
import { defineCommand } from "../../define-command.ts";

export const pathCommand = defineCommand({
  name: "path",
  summary: {
    en: "add the storm-lab command to your PATH, or remove it",
    zh: "把 storm-lab 命令加入你的 PATH，或者移除它",
  },
  description: {
    en:
      "The command is a small script in ~/.local/bin, so you need no root. If that folder is not on your PATH, one line in your " +
      "shell's startup file adds it. storm-lab asks before it writes that line.",
    zh: "这个命令是 ~/.local/bin 里的一个小脚本，所以不需要 root。如果这个文件夹不在 PATH 里，就在 shell 的启动文件里加一行。storm-lab 写这一行之前会先询问。",
  },
  subcommands: [
    defineCommand({
      name: "add",
      summary: { en: "make storm-lab a command in every folder", zh: "让 storm-lab 在每个文件夹里都能使用" },
      examples: [["path add", { en: "what npm start offers", zh: "就是 npm start 询问的那件事" }]],
      options: [{ flags: "-y, --yes", summary: { en: "do not prompt", zh: "不提问" } }],
      run: async (context, { options }): Promise<void> => (await import("./path-run.ts")).runAdd(context, options.yes),
    }),
    defineCommand({
      name: "remove",
      summary: { en: "remove the script and the line that add has written", zh: "删除 add 写入的脚本和那一行" },
      examples: [["path remove", { en: "your clusters and labs are kept", zh: "你的集群和实验都会保留" }]],
      run: async (context): Promise<void> => (await import("./path-run.ts")).runRemove(context),
    }),
  ],
});
