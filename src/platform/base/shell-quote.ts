/** Writes a word for a POSIX shell: unquoted where that is safe, otherwise in quotes. */
export function quoteShellArg(arg: string): string {
  return /^[\w./:=@%+,-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`;
}
