/**
 * Splits at LF and at CRLF, with which Java and most other programs end their lines on Windows.
 * After a last line end comes `""`.
 */
export function splitLines(text: string): string[] {
  return text.split(/\r?\n/);
}
