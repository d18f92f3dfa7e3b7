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
      "The command is a small script in ~/.local/bin, so root access is not required. If that folder is not on your " +
      "PATH, storm-lab offers to add it with one line in your shell's startup file.",
    zh: "该命令是 ~/.local/bin 中的一个小脚本，因此无需 root 权限。如果该文件夹不在 PATH 中，storm-lab 会在确认后向 shell 的启动文件添加一行。",
  },
  subcommands: [
    defineCommand({
      name: "add",
      summary: { en: "make storm-lab available from any folder", zh: "使 storm-lab 可在任意文件夹中运行" },
      examples: [["path add", { en: "the same setup that npm start offers", zh: "与 npm start 提供的设置相同" }]],
      options: [{ flags: "-y, --yes", summary: { en: "do not prompt", zh: "不进行交互式询问" } }],
      run: async (context, { options }): Promise<void> => (await import("./path-run.ts")).runAdd(context, options.yes),
    }),
    defineCommand({
      name: "remove",
      summary: { en: "remove the script and the line created by `path add`", zh: "删除 `path add` 创建的脚本和配置行" },
      examples: [["path remove", { en: "your clusters and labs are kept", zh: "你的集群和实验都会保留" }]],
      run: async (context): Promise<void> => (await import("./path-run.ts")).runRemove(context),
    }),
  ],
});
