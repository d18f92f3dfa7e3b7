/** Summarizes the part of a file that a spout has read, so that the same content is recognized in any file. */
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import { type EncodedText, findLineEnd, isWideEncoding } from "../../platform/base/index.ts";
import { type FileHandle, readBytes } from "../../runtime/index.ts";
import type { LineReader } from "./line-reader.ts";
import { decodeBlock, type Line } from "./lines.ts";

/** The optional fields are absent in what an earlier version has stored. */
export interface ReadPart {
  /** The length of the part, which begins at the start of the file. */
  readonly end: number;
  /** A digest of the last bytes, which is quick to compare. */
  readonly mark: string;
  /** The CRC-32 of all bytes. */
  readonly checksum?: number | undefined;
  /** The length and the CRC-32 of the first line. */
  readonly head?: readonly [length: number, checksum: number] | undefined;
  readonly lineCount?: number | undefined;
  /** The hashes of evenly spaced lines. Without `lineCount`, they are those of the first and the last few lines. */
  readonly samples?: readonly number[] | undefined;
  /** The hashes of the last two lines. */
  readonly tail?: readonly number[] | undefined;
}

/** The number of bytes before a position that a mark covers. */
const markBytes = 64;
/** A part has at least half this number of samples, if it has enough lines. */
const samplesMax = 16;
const checksumBlockBytes = 1024 * 1024;

export const nothingRead: ReadPart = { end: 0, mark: toMark(Buffer.alloc(0)), checksum: 0, lineCount: 0 };

/** Copies the fields of a `ReadPart` out of a larger object. */
export function pickReadPart({ end, mark, checksum, head, lineCount, samples, tail }: ReadPart): ReadPart {
  return { end, mark, checksum, head, lineCount, samples, tail };
}

/** Returns the part that ends with `block`, which has just been read from `file`. */
export async function extendReadPart(file: FileHandle, part: ReadPart, block: EncodedText): Promise<ReadPart> {
  const { from, bytes } = block;
  const end = from + bytes.length;
  if (end <= part.end) return part;
  // The reader may have skipped a line ending before the block, and a mark may reach back before a short block.
  const leadFrom = Math.min(part.end, from, Math.max(0, end - markBytes));
  const lead = leadFrom < from ? await readBytes(file, leadFrom, from - leadFrom) : Buffer.alloc(0);
  const added = [lead.subarray(part.end - leadFrom), bytes.subarray(Math.max(0, part.end - from))];
  const firstLine = bytes.subarray(0, from === 0 ? findLineEnd(block, 0) : 0);
  return {
    ...sampleLines(part, { ...block, from: Math.max(from, part.end), bytes: added[1] as Buffer }),
    end,
    mark: toMark(Buffer.concat([lead, bytes.subarray(-markBytes)]).subarray(-markBytes)),
    checksum: part.checksum === undefined ? undefined : added.reduce(addToChecksum, part.checksum),
    head: from === 0 ? [firstLine.length, crc32(firstLine)] : part.head,
  };
}

/** Summarizes the lines of a file that end at or before `end`. */
export async function summarize(reader: LineReader, file: FileHandle, path: string, end: number): Promise<ReadPart> {
  let part = nothingRead;
  for await (const block of reader.readAll(file, path, end)) part = await extendReadPart(file, part, block);
  return part;
}

/** Returns whether the file begins with the whole part. */
export async function beginsWith(file: FileHandle, part: ReadPart): Promise<boolean> {
  if (!(await hasMark(file, part))) return false;
  return part.checksum === undefined || (await computeChecksum(file, part.end)) === part.checksum;
}

/** Returns whether the file has the last bytes of the part, in the same place. */
export async function hasMark(file: FileHandle, { end, mark }: ReadPart): Promise<boolean> {
  return (await markAt(file, end)) === mark;
}

/** Returns whether the file begins with the first line of the part. */
export async function hasHead(file: FileHandle, { head }: ReadPart): Promise<boolean> {
  return head !== undefined && (await computeChecksum(file, head[0])) === head[1];
}

/** Returns a digest of the bytes just before a position. */
export async function markAt(file: FileHandle, position: number): Promise<string> {
  const from = Math.max(0, position - markBytes);
  return toMark(await readBytes(file, from, position - from));
}

export async function computeChecksum(file: FileHandle, end: number): Promise<number> {
  let checksum = 0;
  for (let from = 0; from < end; from += checksumBlockBytes)
    checksum = addToChecksum(checksum, await readBytes(file, from, Math.min(checksumBlockBytes, end - from)));
  return checksum;
}

/** The hash depends neither on the encoding nor on the line ending. */
export function hashLine({ text }: Line): number {
  return text.length === 0 ? 0 : crc32(text);
}

/** Samples every line, and then every second one, every fourth one and so on, as the part grows. */
function sampleLines(part: ReadPart, added: EncodedText): Pick<ReadPart, "lineCount" | "samples" | "tail"> {
  let { lineCount, samples = [] } = part;
  if (lineCount === undefined) return { samples: part.samples };
  const hashRange = (start: number, end: number): number[] =>
    decodeBlock({ ...added, from: added.from + start, bytes: added.bytes.subarray(start, end) }).map(hashLine);
  let stride = 2 ** Math.max(0, Math.floor(Math.log2((2 * lineCount) / samplesMax)));
  // Searching a string is several times as fast as searching a buffer.
  const text = added.endsAtCr || isWideEncoding(added.encoding) ? null : added.bytes.toString("latin1");
  let previous = 0;
  let start = 0;
  for (let end = 0; end < added.bytes.length;) {
    previous = start;
    start = end;
    end = text === null ? findLineEnd(added, start) : text.indexOf("\n", start) + 1 || text.length;
    if (++lineCount < (samples.length + 1) * stride) continue;
    samples = [...samples, ...hashRange(start, end)];
    if (samples.length < samplesMax) continue;
    samples = samples.filter((_, index) => index % 2 === 1);
    stride *= 2;
  }
  return { lineCount, samples, tail: [...(part.tail ?? []), ...hashRange(previous, added.bytes.length)].slice(-2) };
}

/** zlib returns the initial value, 0, for a buffer without memory. */
function addToChecksum(checksum: number, bytes: Buffer): number {
  return bytes.length === 0 ? checksum : crc32(bytes, checksum);
}

function toMark(bytes: Buffer): string {
  return createHash("sha256").update(bytes).digest("hex").slice(0, 16);
}
