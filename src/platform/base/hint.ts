/** Hints, which suggest a fix. They list their commands separately, so that programs need not parse the text. */
import type { Language, Text } from "../i18n/index.ts";

export interface Hint extends Text {
  /** The command lines that the text contains, as a person types them. */
  readonly commands: readonly string[];
}

/** A list of commands that is long enough to fill the template's placeholders `{0}`, `{1}` and so on. */
type Commands<Template, Counted extends string[] = []> = [
  Extract<Template, `${string}{${Counted["length"]}}${string}`>,
] extends [never]
  ? [...Counted, ...string[]]
  : Commands<Template, [...Counted, string]>;

/**
 * Returns a hint whose text has `commands` in the places of `{0}`, `{1}` and so on.
 *
 * @example
 * suggest({ en: "run `{0}` to list the daemons", zh: "运行 `{0}` 查看守护进程" }, "storm-lab ps");
 */
export function suggest<const Template extends Text>(
  { en, zh }: Template,
  ...commands: Commands<Template[Language]>
): Hint {
  const lines: readonly string[] = commands;
  const fill = (template: string) => template.replaceAll(/\{(\d)\}/g, (match, index) => lines[Number(index)] ?? match);
  return { en: fill(en), zh: fill(zh), commands };
}

/** Returns a hint that is only this command line. */
export function suggestCommand(command: string): Hint {
  return { en: command, zh: command, commands: [command] };
}

/** Converts a plain text to a hint without commands. */
export function toHint(text: Text | Hint): Hint {
  return { commands: [], ...text };
}

/** Applies `rewrite` to each command of the hint, both in its command list and in its text. */
export function rewriteCommands(hint: Hint, rewrite: (command: string) => string): Hint {
  if (hint.commands.length === 0) return hint;
  // Match the longest command first, because one command may be a prefix of another.
  const longestFirst = hint.commands.toSorted((a, b) => b.length - a.length);
  const escaped = longestFirst.map((command) => command.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  const pattern = new RegExp(`(?:${escaped.join("|")})(?![\\w-])`, "g");
  const rewriteText = (language: Language) => hint[language].replaceAll(pattern, (command) => rewrite(command));
  return { en: rewriteText("en"), zh: rewriteText("zh"), commands: hint.commands.map((command) => rewrite(command)) };
}
