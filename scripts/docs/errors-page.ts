/** Generates docs/errors.md, its translation, the table of `explain` and the error code type from error definitions. */
import { exitCodes } from "../../src/platform/base/index.ts";
import {
  type Catalogue,
  createTranslator,
  type Language,
  type Text,
  type Translator,
} from "../../src/platform/i18n/index.ts";
import type { Explanation } from "./error-definitions.ts";

const exitMeanings: Readonly<Record<keyof typeof exitCodes, Text>> = {
  done: { en: "done", zh: "完成" },
  bug: { en: "a mistake in storm-lab, or unknown", zh: "storm-lab 自己的错误，或原因不明" },
  usage: {
    en: "the command line is wrong, or an answer is missing and there is no terminal to ask",
    zh: "命令写错了，或缺少回答而没有终端可以提问",
  },
  preflight: {
    en: "something that is needed is not there; nothing was started",
    zh: "缺少需要的东西；什么都没有启动",
  },
  noCluster: { en: "no such cluster, or it is not running", zh: "没有这个集群，或它没有在运行" },
  conflict: { en: "it already exists, or its port or name is taken", zh: "已经存在，或端口、名字被占用" },
  deadline: { en: "a deadline passed", zh: "超时" },
  partlyDone: { en: "partly done, or check cannot tell", zh: "只完成了一部分，或 check 无法判断" },
  labNotMet: {
    en: "the lab's goal or the expected guarantee is not reached",
    zh: "实验的这一步还没有完成，或期望的保证不成立",
  },
  access: { en: "access was denied", zh: "没有权限" },
  unsupported: { en: "this version or platform is not supported", zh: "不支持这个版本或平台" },
  refused: { en: "the cluster refused", zh: "集群拒绝了" },
  interrupted: {
    en: "interrupted by Ctrl-C, and cleaned up (143: by SIGTERM; 129: by a closed terminal)",
    zh: "被 Ctrl-C 中断，并已清理（143：被 SIGTERM 中断；129：终端被关闭）",
  },
};

const jsonExample = `\`\`\`json
{"error":{"code":"SL-USAGE","message":"…","why":"…","hints":[{"text":"…","commands":["storm-lab help"]}],"retriable":false,"trace":[]}}
\`\`\``;

const texts = {
  title: { en: "Errors", zh: "错误" },
  about: {
    en: `Made by \`npm run docs\` from the codes in the sources; [中文](errors.zh.md). \`storm-lab explain CODE\` prints the same.

An error is three lines: what happened, why, and what to try. \`--verbose\` adds where.

With \`--output json\` or \`ndjson\`, an error is one line on standard error.
The texts follow \`--lang\`, and may change. Use the code and the commands.

${jsonExample}`,
    zh: `由 \`npm run docs\` 从源码里的错误码生成；[English](errors.md)。\`storm-lab explain 错误码 --lang zh\` 打印同样的内容。

错误信息说明发生了什么、原因和办法。\`--verbose\` 还会显示出错的位置。

使用 \`--output json\` 或 \`ndjson\` 时，错误是标准错误输出上的一行。其中的文字跟随 \`--lang\`，以后可能改动。请使用错误码和命令。

${jsonExample}`,
  },
  codes: { en: "Codes", zh: "错误码" },
  exitCodes: { en: "Exit codes", zh: "退出码" },
  code: { en: "code", zh: "退出码" },
  meaning: { en: "meaning", zh: "意思" },
  try: { en: "Try:", zh: "办法：" },
} as const satisfies Catalogue;

export function renderErrorsPage(explanations: readonly Explanation[], language: Language): string {
  const t = createTranslator(texts, language);
  return `# ${t("title")}

${t("about")}

## ${t("codes")}

${explanations.map((explanation) => renderSection(explanation, t)).join("\n")}
## ${t("exitCodes")}

| ${t("code")} | ${t("meaning")} |
|---|---|
${Object.entries(exitCodes)
  .map(([name, code]) => `| ${code} | ${exitMeanings[name as keyof typeof exitCodes][language]} |`)
  .join("\n")}
`;
}

function renderSection({ code, meaning, hint }: Explanation, t: Translator<typeof texts>): string {
  return `### ${code}\n\n${meaning[t.language]}\n\n*${t("try")}* ${hint[t.language]}\n`;
}

/**
 * Renders src/platform/base/error-code.ts. The type is generated because the base module may not import the modules
 * that define the codes.
 */
export function renderErrorCodeType(explanations: readonly Explanation[]): string {
  const members = explanations.map(({ code }) => `  | "${code}"`);
  return `/** Made by \`npm run docs\` from the definitions of the errors. */

/** The code of an error. docs/errors.md explains each. */
export type ErrorCode =
${members.join("\n")};
`;
}

/** Returns src/cli/error-explanations.json, with one line for each code. */
export function renderExplanationsJson(explanations: readonly Explanation[]): string {
  return `[\n${explanations.map((explanation) => JSON.stringify(explanation)).join(",\n")}\n]\n`;
}
