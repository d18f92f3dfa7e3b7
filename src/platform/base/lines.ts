/** Splits text into lines at LF or CRLF. A trailing newline produces a final empty string. */
export function splitLines(text: string): string[] {
  return text.split(/\r?\n/);
}

/**
 * Like `splitLines`, for a user's input: if its first line ends with a lone CR, every lone CR ends a line too. Drops
 * the byte order marks of files that were joined.
 */
export function splitInputLines(text: string): string[] {
  return text.split(/^[^\r\n]*\r+(?![\r\n])/.test(text) ? /(?:\r\n?|\n)\ufeff?/ : /\r?\n\ufeff?/);
}
