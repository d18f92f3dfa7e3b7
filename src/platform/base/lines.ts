/** Splits text into lines at LF or CRLF. A trailing newline produces a final empty string. */
export function splitLines(text: string): string[] {
  return text.split(/\r?\n/);
}
