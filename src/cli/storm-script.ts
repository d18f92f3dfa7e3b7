/** Splits a ShellComponent's script, which Storm passes as one argument: `storm-lab "component src/main.ts#split"`. */

/** Returns the separate arguments. The file name may contain spaces. */
export function normalizeScriptArgs(argv: readonly string[]): readonly string[] {
  const [, name, rest] = /^(component) (.+)$/s.exec(argv[0] ?? "") ?? [];
  return name === undefined || rest === undefined ? argv : [name, rest, ...argv.slice(1)];
}
