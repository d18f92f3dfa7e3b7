/** Formats an error as three lines (what, why, what to try) or as JSON. The stack trace is included only on request. */

import {
  type ErrorJson,
  escapeControls,
  isStormLabError,
  rewriteCommands,
  type StormLabError,
  toBugError,
  toHint,
} from "../platform/base/index.ts";
import { type Catalogue, createTranslator, type Language, localize } from "../platform/i18n/index.ts";
import { toShortageError } from "../runtime/index.ts";
import { adaptAdvice } from "./advice.ts";
import type { GlobalOptions, Terminal } from "./command.ts";
import { toDeniedError } from "./denied-error.ts";

/** Adapts the command in a hint so that the user can run it as printed. */
type FormatCommand = (commandLine: string) => string;

/** Returns three lines, or one line of JSON if `globals.output` asks for that. */
export function renderError(
  error: unknown,
  globals: Pick<GlobalOptions, "ascii" | "verbose" | "language"> & Partial<Pick<GlobalOptions, "output">>,
  terminal: Terminal,
  formatCommand: FormatCommand = (command) => command,
): string {
  if ((globals.output ?? "text") !== "text") return formatErrorJson(error, globals, formatCommand);
  const mark = terminal.style("red", globals.ascii ? "x" : "✗");
  const t = createTranslator(texts, globals.language);
  const { code, what, why, hint } = localizeError(error, globals.language, formatCommand);
  const sections = [
    ["why", why],
    ["fix", hint],
  ] as const;
  const lines = [
    `${mark} ${terminal.style("bold", escapeControls(code))} ${toSingleLine(what)}`,
    ...sections.map(([name, text]) => `  ${terminal.style("dim", t(name))}  ${toSingleLine(text)}`),
  ];
  const trace = isStormLabError(error) ? (error.trace ?? []).map((frame) => `       ${escapeControls(frame)}`) : [];
  return `${[...lines, ...trace, ...(globals.verbose ? collectStacks(error) : [])].join("\n")}\n`;
}

/** Returns one line of JSON, with an `ErrorJson` under the key `error`. */
function formatErrorJson(
  error: unknown,
  { language, verbose }: Pick<GlobalOptions, "verbose" | "language">,
  formatCommand: FormatCommand,
): string {
  const known = toKnownError(error);
  const hint = rewriteCommands(toHint(known.messages.hint), formatCommand);
  const json: ErrorJson = {
    code: known.code,
    message: localize(language, known.messages.what),
    why: localize(language, known.messages.why),
    hints: [{ text: hint[language], commands: hint.commands }],
    ...(Object.keys(known.details).length > 0 && { details: known.details }),
    retriable: known.retriable,
    trace: [...known.trace, ...(verbose ? collectStacks(error).slice(1) : [])],
  };
  return `${JSON.stringify({ error: json })}\n`;
}

/** Returns the exit code for a process that ends with this error. */
export function getExitCode(error: unknown): number {
  return toKnownError(error).exitCode;
}

const texts = {
  why: { en: "why", zh: "原因" },
  fix: { en: "fix", zh: "办法" },
} as const satisfies Catalogue;

function localizeError(error: unknown, language: Language, formatCommand: FormatCommand) {
  const { code, messages } = toKnownError(error);
  const hint = rewriteCommands(toHint(messages.hint), formatCommand)[language];
  return { code, what: messages.what[language], why: messages.why[language], hint: adaptAdvice(hint) };
}

function toKnownError(error: unknown): StormLabError {
  if (isStormLabError(error)) return error;
  return toShortageError(error) ?? toDeniedError(error) ?? toBugError(error);
}

function collectStacks(error: unknown): string[] {
  const stacks: string[] = [];
  for (let at = error; at instanceof Error && stacks.length < 10; at = at.cause) stacks.push(at.stack ?? at.message);
  return ["", ...stacks.join("\ncaused by: ").split("\n").map(escapeControls)];
}

/** Joins the lines of another program's message, so that the error keeps its three-line format. */
function toSingleLine(text: string): string {
  return escapeControls(text.replaceAll(/\s*\n\s*/g, " · "));
}
