/** Limits the YAML that is parsed, so that no file takes long or overflows the stack. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { Lexer, Parser } from "../../platform/base/yaml.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface YamlExcess {
  readonly line: number;
  readonly limit: Text;
}

/** Far above any configuration, and parsed within a few seconds. */
const megabytesMax = 1;
/** Far above any configuration, and far below the depth at which the library overflows the stack. */
const depthMax = 100;
/** The library searches the whole document for each alias. */
const aliasesMax = 1000;

/** Returns the limit that a text exceeds, or null. It takes linear time and doesn't recurse. */
export function findYamlExcess(text: string): YamlExcess | null {
  if (Buffer.byteLength(text) > megabytesMax * 1024 * 1024)
    return { line: 1, limit: { en: `a size of ${megabytesMax} MB`, zh: `大小 ${megabytesMax} MB` } };
  // Each level and each alias needs an indicator of its own, so most files need not be parsed twice.
  if ((text.match(/[:?[{*]|-(?!\w)/g)?.length ?? 0) < depthMax) return null;
  const parser = new Parser();
  const exceeds = (limit: Text) => ({ line: text.slice(0, parser.offset).split("\n").length, limit });
  let aliases = 0;
  for (const lexeme of new Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    // The parser's stack also holds the document and the current scalar.
    if (parser.stack.length > depthMax + 2)
      return exceeds({ en: `${depthMax} levels of nesting`, zh: `嵌套 ${depthMax} 层` });
    if (lexeme.startsWith("*") && parser.stack.at(-1)?.type === "alias" && ++aliases > aliasesMax)
      return exceeds({ en: `${aliasesMax} aliases`, zh: `${aliasesMax} 个别名` });
  }
  return null;
}

export const yamlLimitError = defineError({
  code: "SL-YAML-LIMIT",
  meaning: {
    en: "A YAML file is larger than 1 MB, is nested more than 100 levels deep, or has more than 1,000 aliases.",
    zh: "YAML 文件超过 1 MB、嵌套超过 100 层，或别名超过 1000 个。",
  },
  hint: {
    en: "check that this is the right file, and move large data to a file of its own",
    zh: "请确认指定的文件是否正确，并把大量数据移到单独的文件中",
  },
  exitCode: exitCodes.usage,
  describe: (file: string, { line, limit }: YamlExcess) => ({
    what: { en: `${file}:${line} exceeds a limit for YAML files`, zh: `${file}:${line} 超出了 YAML 文件的上限` },
    why: { en: `the limit is ${limit.en}`, zh: `上限为${limit.zh}` },
    details: { file, line: String(line) },
  }),
});
