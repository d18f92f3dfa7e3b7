/** `storm-lab explain CODE` prints the long text of an error code. Without a code it lists them all. */

import { defineError, exitCodes, suggest } from "../../../platform/base/index.ts";
import { adaptAdvice } from "../../advice.ts";
import type { CommandContext } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import type { Explanations } from "../../error-explanations.ts";
import { printResult } from "../shared/texts.ts";

export const explainCommand = defineCommand({
  name: "explain",
  examples: [
    ["explain SL-PORT-BUSY", { en: "show what the error means and how to fix it", zh: "查看错误的含义和解决办法" }],
    ["explain", { en: "list all error codes", zh: "列出所有错误码" }],
  ],
  summary: {
    en: "explain an error code, such as SL-USAGE, or list them all",
    zh: "解释一个错误码，例如 SL-USAGE，或列出全部",
  },
  args: [
    {
      name: "[code]",
      summary: { en: "an error code; the SL- prefix is optional", zh: "错误信息里显示的错误码；SL- 可以省略" },
      completes: "error-code",
    },
  ],
  run: async (context, { args }) => {
    const codes = (await import("../../error-explanations.ts")).getErrorExplanations(context.globals.language);
    if (args.code === undefined) listCodes(context, codes);
    else explainCode(context, codes, args.code);
  },
});

function listCodes(context: CommandContext, entries: Explanations): void {
  const width = Math.max(...Object.keys(entries).map((code) => code.length));
  const lines = Object.entries(entries).map(([code, { meaning }]) => `${code.padEnd(width)}  ${meaning}\n`);
  printResult(context, entries, lines.join(""));
}

function explainCode(context: CommandContext, entries: Explanations, query: string): void {
  const upper = query.toUpperCase();
  const code = upper.startsWith("SL-") ? upper : `SL-${upper}`;
  const known = entries[code];
  if (known === undefined) {
    throw explainUnknownError(query);
  }
  const hintLabel = { en: "fix ", zh: "办法" }[context.globals.language];
  printResult(context, { code, ...known }, `${code}\n\n${known.meaning}\n\n${hintLabel} ${adaptAdvice(known.hint)}\n`);
}

const explainUnknownError = defineError({
  code: "SL-EXPLAIN-UNKNOWN",
  meaning: { en: "The error code passed to `explain` does not exist.", zh: "传给 `explain` 的错误码不存在。" },
  hint: suggest({ en: "run `{0}` to list all error codes", zh: "运行 `{0}` 查看所有错误码" }, "storm-lab explain"),
  exitCode: exitCodes.usage,
  describe: (query: string) => ({
    what: { en: `unknown error code "${query}"`, zh: `未知的错误码“${query}”` },
    why: {
      en: "it may be misspelt; error codes look like SL-PORT-BUSY",
      zh: "可能存在拼写错误；错误码形如 SL-PORT-BUSY",
    },
  }),
});
