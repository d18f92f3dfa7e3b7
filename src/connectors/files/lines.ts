/** Reads lines by their positions in a file. The same positions always give the same lines. */
import { createHash } from "node:crypto";
import {
  type EncodedText,
  findLastLineEnd,
  findLineEnd,
  isWideEncoding,
  type Payload,
} from "../../platform/base/index.ts";
import type { FileHandle } from "../../runtime/index.ts";
import { defaultEncoding } from "../encoding.ts";

export interface Line {
  /** The text without its line ending (LF or CR LF). */
  readonly text: Payload;
  /** The line's byte range in the file; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
}

/** The size of a read, unless the next line is longer. */
const blockBytes = 1024 * 1024;

const lineFeed = 10;
const carriageReturn = 13;

/** The number of bytes before a position that `markAt` hashes. Timestamps in log lines make them unique. */
const markBytes = 64;
/** A fingerprint covers this many bytes at each end of the text, so that a large log does not delay a savepoint. */
const fingerprintBytes = 4 * 1024 * 1024;

/**
 * Reads the complete lines from `from` on, which may be none. With `takesRest`, unterminated text at the end of the
 * file is a line. Returns null if the first line has more than `lineBytesMax` bytes.
 */
export async function readWholeLines(
  file: FileHandle,
  from: number,
  encoding: string,
  takesRest: boolean,
  lineBytesMax: number,
): Promise<Buffer | null> {
  const left = Math.max(0, (await file.size()) - from);
  for (const count of [blockBytes, lineBytesMax]) {
    const bytes = await readBytes(file, from, Math.min(left, count));
    if (takesRest && left <= count) return bytes;
    const end = findLastLineEnd({ from, bytes, encoding });
    if (end > 0 || left <= count) return bytes.subarray(0, end);
  }
  return null;
}

/** Decodes a block's lines, without the byte order mark at the start of a file. */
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

/** Returns a checksum of the bytes just before a position. If it changes, the file was replaced or truncated. */
export async function markAt(file: FileHandle, position: number): Promise<string> {
  const from = Math.max(0, position - markBytes);
  const bytes = await readBytes(file, from, position - from);
  return createHash("sha256").update(bytes).digest("hex").slice(0, 16);
}

/** Hashes the text before a position, to distinguish a copy of a file from another file with the same mark. */
export async function fingerprintAt(file: FileHandle, position: number): Promise<string> {
  const headEnd = Math.min(position, fingerprintBytes);
  const tailStart = Math.max(headEnd, position - fingerprintBytes);
  const hash = createHash("sha256").update(await readBytes(file, 0, headEnd));
  return hash.update(await readBytes(file, tailStart, position - tailStart)).digest("hex");
}

export async function readBytes(file: FileHandle, from: number, count: number): Promise<Buffer> {
  const bytes = Buffer.alloc(Math.max(0, count));
  return bytes.subarray(0, await file.read(bytes, from));
}

/** Returns a function that decodes the line between two indexes, and drops its line ending. */
function createLineDecoder({ from, bytes, encoding }: EncodedText): (start: number, end: number) => Payload {
  const decoder = new TextDecoder(encoding === "bytes" ? defaultEncoding : encoding, { ignoreBOM: true });
  if (isWideEncoding(encoding))
    return (start, end) => {
      // A position that was stored while the file was read as UTF-8 is in the middle of a line feed.
      const text = decoder.decode(bytes.subarray(start + ((from + start) % 2), end));
      return text.replace(from + start === 0 ? /^\ufeff|\r?\n$/g : /\r?\n$/, "");
    };
  const markEnd = from === 0 && bytes.toString("hex", 0, 3) === "efbbbf" ? 3 : 0;
  return (lineStart, lineEnd) => {
    const start = Math.max(lineStart, markEnd);
    let end = lineEnd;
    if (bytes[end - 1] === lineFeed) end -= end - 2 >= start && bytes[end - 2] === carriageReturn ? 2 : 1;
    // An undefined encoding selects Node's fastest UTF-8 path.
    if (encoding === defaultEncoding) return bytes.toString(undefined, start, end);
    return encoding === "bytes" ? Buffer.from(bytes.subarray(start, end)) : decoder.decode(bytes.subarray(start, end));
  };
}
