/** Summarizes the part of a file that a spout has read, so that the same content is recognized in any file. */
import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import { type EncodedText, findLineEnd } from "../../platform/base/index.ts";
import { type FileHandle, readBytes } from "../../runtime/index.ts";
import { countLines, decodeBlock } from "./lines.ts";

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
  /** The hashes of the first and the last few distinct lines, from `hashLines`. */
  readonly samples?: readonly number[] | undefined;
}

/** The number of bytes before a position that a mark covers. */
const markBytes = 64;
/** The number of lines that are sampled at each end, and the number of bytes in which the last ones are sought. */
const sampledLines = 4;
const tailBytes = 4096;
const checksumBlockBytes = 1024 * 1024;

export const nothingRead: ReadPart = { end: 0, mark: toMark(Buffer.alloc(0)), checksum: 0, samples: [] };

/** Copies the fields of a `ReadPart` out of a larger object. */
export function pickReadPart({ end, mark, checksum, head, samples }: ReadPart): ReadPart {
  return { end, mark, checksum, head, samples };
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
    end,
    mark: toMark(Buffer.concat([lead, bytes.subarray(-markBytes)]).subarray(-markBytes)),
    checksum: part.checksum === undefined ? undefined : added.reduce(addToChecksum, part.checksum),
    head: from === 0 ? [firstLine.length, crc32(firstLine)] : part.head,
    samples: part.samples && addSamples(part.samples, block),
  };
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

/** Hashes the lines that aren't empty. The hashes depend neither on the encoding nor on the line ending. */
export function hashLines(block: EncodedText): number[] {
  return decodeBlock(block).flatMap(({ text }) => (text.length === 0 ? [] : crc32(text)));
}

function addSamples(samples: readonly number[], block: EncodedText): number[] {
  const { from, bytes } = block;
  const headEnd = countLines(block, sampledLines).to - from;
  const tailStart = Math.max(headEnd, findLineEnd(block, Math.max(0, bytes.length - tailBytes)));
  const head = hashLines({ ...block, bytes: bytes.subarray(0, headEnd) });
  const tail = hashLines({ ...block, from: from + tailStart, bytes: bytes.subarray(tailStart) });
  const distinct = [...new Set([...samples, ...head, ...tail])];
  return distinct.filter((_, index) => index < sampledLines || index >= distinct.length - sampledLines);
}

/** zlib returns the initial value, 0, for a buffer without memory. */
function addToChecksum(checksum: number, bytes: Buffer): number {
  return bytes.length === 0 ? checksum : crc32(bytes, checksum);
}

function toMark(bytes: Buffer): string {
  return createHash("sha256").update(bytes).digest("hex").slice(0, 16);
}
