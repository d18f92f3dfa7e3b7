/** Reads lines by their positions in a file. The same positions always give the same lines. */
import { createHash } from "node:crypto";
import { type Payload, readPayload } from "../../platform/base/index.ts";
import type { FileHandle } from "../../runtime/index.ts";

export interface Line {
  /** The text without its line ending (LF or CR LF). */
  readonly text: Payload;
  /** The line's byte range in the file; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
}

/** Longer lines are split. */
const lineBytesMax = 1024 * 1024;

const lineFeed = 10;
const carriageReturn = 13;

/** The number of bytes before a position that `markAt` hashes. Timestamps in log lines make them unique. */
const markBytes = 64;
/** A fingerprint covers this many bytes at each end of the text, so that a large log does not delay a savepoint. */
const fingerprintBytes = 4 * 1024 * 1024;

export interface ReadOptions {
  /** The maximum number of bytes to read, unless the next line is longer. Default 1 MiB. */
  readonly bytes?: number;
  /** Whether unterminated text at the end of the file counts as a line. */
  readonly takesRest: boolean;
}

/** Returns the end of the last complete line within one read, or `from` if there is none. `from` must start a line. */
export async function endOfLines(file: FileHandle, from: number, options: ReadOptions): Promise<number> {
  const { bytes: bytesMax = lineBytesMax, takesRest } = options;
  const left = Math.max(0, (await file.size()) - from);
  if (takesRest && left <= bytesMax) return from + left;
  const to = from + Math.min(left, bytesMax);
  const start = Math.max(from, to - lineBytesMax);
  const bytes = await readBytes(file, start, to - start);
  const last = bytes.lastIndexOf(lineFeed);
  if (last >= 0) return start + last + 1;
  if (bytesMax < lineBytesMax && bytesMax < left) return endOfLines(file, from, { takesRest });
  return bytes.length < lineBytesMax ? from : start + findLastCharacter(bytes);
}

/** Returns all lines between two line boundaries. */
export async function readLines(file: FileHandle, from: number, to: number): Promise<Line[]> {
  return splitLines(await readBytes(file, from, to - from), from);
}

/** Counts up to `linesMax` lines between two line boundaries. The returned `to` is the end of the last counted line. */
export async function countLines(
  file: FileHandle,
  range: { readonly from: number; readonly to: number },
  linesMax: number,
): Promise<{ readonly lines: number; readonly to: number }> {
  const bytes = await readBytes(file, range.from, range.to - range.from);
  let lines = 0;
  let end = 0;
  for (; end < bytes.length && lines < linesMax; lines++) end = bytes.indexOf(lineFeed, end) + 1 || bytes.length;
  return { lines, to: range.from + end };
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

/** Splits bytes into lines. `at` is the file position of the first byte. */
function splitLines(bytes: Buffer, at: number): Line[] {
  const lines: Line[] = [];
  let start = 0;
  for (let end = bytes.indexOf(lineFeed); end >= 0; end = bytes.indexOf(lineFeed, start)) {
    const textEnd = end > start && bytes[end - 1] === carriageReturn ? end - 1 : end;
    lines.push({ text: decodeText(bytes, start, textEnd, at), from: at + start, to: at + end + 1 });
    start = end + 1;
  }
  if (start < bytes.length)
    lines.push({ text: decodeText(bytes, start, bytes.length, at), from: at + start, to: at + bytes.length });
  return lines;
}

/** Decodes a line, skipping the byte order mark that Windows editors put at the start of a file. */
function decodeText(bytes: Buffer, start: number, end: number, at: number): Payload {
  const text = readPayload(bytes, start, end);
  return at + start === 0 && typeof text === "string" && text.startsWith("\ufeff") ? text.slice(1) : text;
}

/** Returns the index at which the last, possibly incomplete, character begins. */
function findLastCharacter(bytes: Buffer): number {
  let start = bytes.length - 1;
  while (start > 0 && (bytes[start]! & 0xc0) === 0x80) start--;
  return start;
}

async function readBytes(file: FileHandle, from: number, count: number): Promise<Buffer> {
  const bytes = Buffer.alloc(Math.max(0, count));
  return bytes.subarray(0, await file.read(bytes, from));
}
