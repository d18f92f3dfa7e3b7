/** Finds the ends of lines in bytes that aren't decoded yet. In UTF-16, other characters have a byte 0x0A too. */

/** Text that begins at the position `from` of its file. */
export interface EncodedText {
  readonly from: number;
  readonly bytes: Buffer;
  /** A name as `TextDecoder` spells it. */
  readonly encoding: string;
  /** True means that a lone CR ends a line too, as in files of classic Mac OS. */
  readonly endsAtCr?: boolean | undefined;
}

const lineFeed = 10;
const carriageReturn = 13;

/** Returns whether a line feed takes two bytes. */
export function isWideEncoding(encoding: string): boolean {
  return encoding.startsWith("utf-16");
}

/** Returns the index after the line that begins at `start`, and after its line feed if it has one. */
export function findLineEnd(text: EncodedText, start: number): number {
  const { bytes } = text;
  if (text.endsAtCr) return findAnyLineEnd(text, start, 1) ?? bytes.length;
  for (let at = bytes.indexOf(lineFeed, start); at >= 0; at = bytes.indexOf(lineFeed, at + 1)) {
    const end = toLineEnd(text, at);
    if (end > start) return end;
  }
  return bytes.length;
}

/** Returns the index after the last line feed, or 0 if there is none. */
export function findLastLineEnd(text: EncodedText): number {
  const { bytes } = text;
  if (text.endsAtCr) return findAnyLineEnd(text, bytes.length - 1, -1) ?? 0;
  for (let at = bytes.lastIndexOf(lineFeed); at >= 0; at = bytes.subarray(0, at).lastIndexOf(lineFeed)) {
    const end = toLineEnd(text, at);
    if (end > 0) return end;
  }
  return 0;
}

/** Searches from `start` in one direction, and returns the index after the first CR, LF or CR LF. */
function findAnyLineEnd(text: EncodedText, start: number, step: 1 | -1): number | undefined {
  const { bytes, encoding } = text;
  const unit = isWideEncoding(encoding) ? 2 : 1;
  for (let at = start; at >= 0 && at < bytes.length; at += step) {
    const end = bytes[at] === lineFeed || bytes[at] === carriageReturn ? toLineEnd(text, at) : 0;
    if (end === 0) continue;
    const isPair = bytes[at] === carriageReturn && bytes[at + unit] === lineFeed;
    return Math.max(end, isPair ? toLineEnd(text, at + unit) : 0);
  }
  return undefined;
}

/** Returns the index after the LF or CR whose byte is at `at`, or 0 if that byte is half of another character. */
function toLineEnd({ from, bytes, encoding }: EncodedText, at: number): number {
  if (encoding === "utf-16le") return (from + at) % 2 === 0 && bytes[at + 1] === 0 ? at + 2 : 0;
  if (encoding === "utf-16be") return (from + at) % 2 === 1 && bytes[at - 1] === 0 ? at + 1 : 0;
  return at + 1;
}
