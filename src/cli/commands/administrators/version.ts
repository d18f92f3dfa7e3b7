/** `storm-lab version` prints the versions of storm-lab and its platform. */

import packageFile from "../../../../package.json" with { type: "json" };
import { defineCommand } from "../../define-command.ts";
import { printResult } from "../shared/texts.ts";

export const version: string = packageFile.version;

export const versionCommand = defineCommand({
  name: "version",
  examples: [
    ["version", { en: "the versions of storm-lab and Node", zh: "storm-lab 和 Node 的版本" }],
    ["version -o json", { en: "as JSON, for scripts", zh: "供程序使用" }],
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
