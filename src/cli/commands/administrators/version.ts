/** `storm-lab version` prints the versions of storm-lab and its platform. */

import packageFile from "../../../../package.json" with { type: "json" };
import { defineCommand } from "../../define-command.ts";
import { printResult } from "../shared/texts.ts";

export const version: string = packageFile.version;

export const versionCommand = defineCommand({
  name: "version",
  examples: [
    ["version", { en: "show the storm-lab and Node versions", zh: "显示 storm-lab 和 Node 的版本" }],
    ["version -o json", { en: "print JSON, for scripts", zh: "输出 JSON，供脚本使用" }],
  ],
  summary: { en: "print the versions of storm-lab and Node", zh: "打印 storm-lab 和所用 Node 的版本" },
  run: async (context) => {
    const { version: node, platform, arch } = process;
    printResult(
      context,
      { version, node, platform, arch },
      `storm-lab ${version} (Node ${node}, ${platform} ${arch})\n`,
    );
  },
});
