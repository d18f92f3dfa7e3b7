/** Finds the ends of lines in bytes that aren't decoded yet. In UTF-16, other characters have a byte 0x0A too. */

/** Text that begins at the position `from` of its file. */
export interface EncodedText {
  readonly from: number;
  readonly bytes: Buffer;
  /** A name as `TextDecoder` spells it. */
  readonly encoding: string;
}

const lineFeed = 10;

/** Returns whether a line feed takes two bytes. */
export function isWideEncoding(encoding: string): boolean {
  return encoding.startsWith("utf-16");
}

/** Returns the index after the line that begins at `start`, and after its line feed if it has one. */
export function findLineEnd(text: EncodedText, start: number): number {
  const { bytes } = text;
  for (let at = bytes.indexOf(lineFeed, start); at >= 0; at = bytes.indexOf(lineFeed, at + 1)) {
    const end = toLineEnd(text, at);
    if (end > start) return end;
  }
  return bytes.length;
}

/** Returns the index after the last line feed, or 0 if there is none. */
export function findLastLineEnd(text: EncodedText): number {
  const { bytes } = text;
  for (let at = bytes.lastIndexOf(lineFeed); at >= 0; at = bytes.subarray(0, at).lastIndexOf(lineFeed)) {
    const end = toLineEnd(text, at);
    if (end > 0) return end;
  }
  return 0;
}

/** Returns the index after the line feed whose byte 0x0A is at `at`, or 0 if that byte is half of another character. */
function toLineEnd({ from, bytes, encoding }: EncodedText, at: number): number {
  if (encoding === "utf-16le") return (from + at) % 2 === 0 && bytes[at + 1] === 0 ? at + 2 : 0;
  if (encoding === "utf-16be") return (from + at) % 2 === 1 && bytes[at - 1] === 0 ? at + 1 : 0;
  return at + 1;
}
