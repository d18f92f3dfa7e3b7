/** Reads lines by their positions in a file. The same positions always give the same lines. */
import {
  type EncodedText,
  findLastLineEnd,
  findLineEnd,
  isWideEncoding,
  type Payload,
} from "../../platform/base/index.ts";
import { type FileHandle, readBytes } from "../../runtime/index.ts";
import { defaultEncoding } from "../encoding.ts";

export interface Line {
  /** The text without its line ending (LF, CR LF or CR). */
  readonly text: Payload;
  /** The line's byte range in the file; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
}

/** The size of a read, unless the next line is longer. */
const blockBytes = 1024 * 1024;

const lineFeed = 10;
const carriageReturn = 13;

/**
 * Reads the complete lines from `place` on, which may be none. With `takesRest`, unterminated text at the end of the
 * file is a line. Returns null if the first line has more than `lineBytesMax` bytes.
 */
export async function readWholeLines(
  file: FileHandle,
  place: Omit<EncodedText, "bytes">,
  takesRest: boolean,
  lineBytesMax: number,
): Promise<Buffer | null> {
  const { from } = place;
  const left = Math.max(0, (await file.size()) - from);
  for (const count of [blockBytes, lineBytesMax]) {
    const bytes = await readBytes(file, from, Math.min(left, count));
    if (takesRest && left <= count) return bytes;
    const end = findLastLineEnd({ ...place, bytes });
    if (end > 0 || left <= count) return bytes.subarray(0, end);
  }
  return null;
}

/** Decodes a block's lines, without the byte order marks of the file and of the files that were joined into it. */
export function decodeBlock(block: EncodedText): Line[] {
  const { from, bytes } = block;
  const decode = createLineDecoder(block);
  const lines: Line[] = [];
  for (let start = 0, end = 0; start < bytes.length; start = end) {
    end = findLineEnd(block, start);
    lines.push({ text: decode(start, end), from: from + start, to: from + end });
  }
  return lines;
}

/** Counts up to `linesMax` lines. The returned `to` is the file position after the last counted line. */
export function countLines(
  block: EncodedText,
  linesMax = Number.POSITIVE_INFINITY,
): { readonly lines: number; readonly to: number } {
  let lines = 0;
  let end = 0;
  for (; end < block.bytes.length && lines < linesMax; lines++) end = findLineEnd(block, end);
  return { lines, to: block.from + end };
}

/** Returns a function that decodes the line between two indexes, and drops its line ending. */
function createLineDecoder({ from, bytes, encoding, endsAtCr }: EncodedText): (start: number, end: number) => Payload {
  const decoder = new TextDecoder(encoding === "bytes" ? defaultEncoding : encoding, { ignoreBOM: true });
  const ending = endsAtCr ? /\r?\n$|\r$/ : /\r?\n$/;
  if (isWideEncoding(encoding))
    return (start, end) => {
      // A position that was stored while the file was read as UTF-8 is in the middle of a line feed.
      const text = decoder.decode(bytes.subarray(start + ((from + start) % 2), end));
      return text.replace(/^\ufeff/, "").replace(ending, "");
    };
  // In other encodings, these bytes can begin a line of text.
  const hasMark = (at: number) =>
    bytes[at] === 0xef &&
    (encoding === defaultEncoding || from + at === 0) &&
    bytes.toString("hex", at, at + 3) === "efbbbf";
  return (lineStart, lineEnd) => {
    const start = hasMark(lineStart) ? lineStart + 3 : lineStart;
    let end = lineEnd;
    if (bytes[end - 1] === lineFeed) end -= end - 2 >= start && bytes[end - 2] === carriageReturn ? 2 : 1;
    else if (endsAtCr && bytes[end - 1] === carriageReturn) end--;
    // An undefined encoding selects Node's fastest UTF-8 path.
    if (encoding === defaultEncoding) return bytes.toString(undefined, start, end);
    return encoding === "bytes" ? Buffer.from(bytes.subarray(start, end)) : decoder.decode(bytes.subarray(start, end));
  };
}
