/** Prints an error for people: three lines (what, why, what to try), and a stack only if it was asked for. */
import {
  type ErrorParts,
  type Explanation,
  escapeControls,
  exitCodes,
  getErrorMessage,
  isStormLabError,
} from "../platform/base/index.ts";
import { type Catalogue, createTranslator, type Language, localize } from "../platform/i18n/index.ts";
import { toShortageError } from "../runtime/index.ts";
import type { GlobalOptions, Terminal } from "./command.ts";

/** What each error code means, in Chinese. Null: errors are told in English, or nobody has loaded it. */
let explanations: Readonly<Record<string, Explanation>> | null = null;

/** Errors that were written in English alone need this before they are shown in another language. */
export async function loadExplanations(language: Language): Promise<void> {
  explanations = language === "en" ? null : (await import("./error-registry.ts")).getErrorExplanations(language);
}

export function renderError(
  error: unknown,
  globals: Pick<GlobalOptions, "ascii" | "verbose" | "language">,
  terminal: Terminal,
  hinted: (hint: string) => string = (hint) => hint,
): string {
  const mark = terminal.style("red", globals.ascii ? "x" : "✗");
  const t = createTranslator(texts, globals.language);
  const { code, what, why, hint, original } = localizeError(error, globals.language);
  const sections = [
    ["why", why],
    ["try", hinted(hint)],
    ...(original === null ? [] : [["original", hinted(original)] as const]),
  ] as const;
  const lines = [
    `${mark} ${terminal.style("bold", escapeControls(code))} ${toSingleLine(what)}`,
    ...sections.map(([name, text]) => `  ${terminal.style("dim", t(name))}  ${toSingleLine(text)}`),
  ];
  const trace = isStormLabError(error) ? (error.trace ?? []).map((frame) => `       ${escapeControls(frame)}`) : [];
  return `${[...lines, ...trace, ...(globals.verbose ? collectStacks(error) : [])].join("\n")}\n`;
}

/** Returns the exit code for a process that ends with this error. */
export function getExitCode(error: unknown): number {
  return (isStormLabError(error) ? error : toShortageError(error))?.exitCode ?? exitCodes.bug;
}

const texts = {
  why: { en: "why", zh: "原因" },
  try: { en: "try", zh: "办法" },
  original: { en: "English", zh: "原文" },
} satisfies Catalogue<string>;

interface LocalizedError extends Readonly<Record<"code" | "what" | "why" | "hint", string>> {
  /** The English original with its details, if this language has only a general text. Null: there is none. */
  readonly original: string | null;
}

function localizeError(error: unknown, language: Language): LocalizedError {
  const known = isStormLabError(error) ? error : toShortageError(error);
  const { code, what, why, hint } = known === null ? describeBug(error) : { code: known.code, ...known.messages };
  const toReaderLanguage = (message: ErrorParts["what"]): string => localize(language, message);
  const explained = language === "zh" && typeof what === "string" ? explanations?.[code] : undefined;
  if (explained === undefined)
    return {
      code,
      what: toReaderLanguage(what),
      why: toReaderLanguage(why),
      hint: toReaderLanguage(hint),
      original: null,
    };
  const original = [toReaderLanguage(why), toReaderLanguage(hint)].join(
    /[.!?]$/.test(toReaderLanguage(why)) ? " " : "; ",
  );
  return { code, what: toReaderLanguage(what), why: explained.meaning, hint: explained.hint, original };
}

/** An unexpected error. */
function describeBug(error: unknown): Pick<ErrorParts, "code" | "what" | "why" | "hint"> {
  const message = getErrorMessage(error);
  return {
    code: "SL-BUG",
    what: { en: message, zh: message },
    why: { en: "this is a mistake in storm-lab, not in what you did", zh: "这是 storm-lab 的 bug，不是你的操作有误" },
    hint: {
      en: "run it again with --verbose and report what it prints",
      zh: "加上 --verbose 再运行一次，把输出报告给我们",
    },
  };
}

function collectStacks(error: unknown): string[] {
  const stacks: string[] = [];
  for (let at = error; at instanceof Error && stacks.length < 10; at = at.cause) stacks.push(at.stack ?? at.message);
  return ["", ...stacks.join("\ncaused by: ").split("\n").map(escapeControls)];
}

/** Messages of other programs may have several lines, but the error must keep its three lines. */
function toSingleLine(text: string): string {
  return escapeControls(text.replaceAll(/\s*\n\s*/g, " · "));
}
