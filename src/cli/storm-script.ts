/**
 * Splits the argument of a ShellComponent.
 * Storm passes the whole script as one: `storm-lab "component src/main.ts#split"`.
 */

/** Returns the words as a person would type them. The file's name may contain spaces. */
export function normalizeScriptArgs(argv: readonly string[]): readonly string[] {
  const [, name, rest] = /^(component) (.+)$/s.exec(argv[0] ?? "") ?? [];
  return name === undefined || rest === undefined ? argv : [name, rest, ...argv.slice(1)];
}
