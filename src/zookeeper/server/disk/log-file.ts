/**
 * Reads log files, `log.<zxid of the first transaction, hex>`: a header, then entries with checksum,
 * length, transaction and 'B'. A file can end in three ways: cleanly, torn (the last write did not finish,
 * and nothing valid follows) or damaged. Source: FileTxnLog of ZooKeeper 3.8.
 */

import { decodeProposal, JuteError, type Proposal } from "../../../platform/wire/zookeeper/index.ts";
import type { FileHandle, FileSystem } from "../../../runtime/index.ts";
import { damagedLogError } from "../errors.ts";
import { adler32 } from "./adler32.ts";

/** The bytes "ZKLG", version 2, database id 0. */
export const logHeader = Buffer.from("5a4b4c47000000020000000000000000", "hex");
const endOfRecord = 0x42;
/** The checksum has 8 bytes, the length 4. */
const prefixBytes = 12;
/** The bytes decoded per event loop turn, kept small so that a leader stays responsive while it reads its log. */
const readBytes = 128 * 1024;
const zeros = Buffer.alloc(readBytes);
/** This is the size of a transaction header alone, so a shorter entry is invalid. */
const entryBytesMin = 32;
/** The maximum entry size. No request within jute.maxbuffer can exceed it, so a larger length means corruption. */
const entryBytesMax = 128 * 1024 * 1024;

export function logName(zxid: number): string {
  return `log.${zxid.toString(16)}`;
}

/**
 * Returns the zxid in `log.<hex>` or `snapshot.<hex>`; Apache's servers may have compressed the file.
 * Returns null if the file has another name.
 */
export function parseFileZxid(name: string, prefix: "log" | "snapshot"): number | null {
  const zxid = names[prefix].exec(name)?.[1];
  return zxid === undefined ? null : Number.parseInt(zxid, 16);
}

const names = {
  log: /^log\.([0-9a-f]{1,16})$/,
  snapshot: /^snapshot\.([0-9a-f]{1,16})(?:\.gz|\.snappy)?$/,
} as const;

export function encodeEntry(proposal: Proposal): Buffer {
  const { bytes } = proposal;
  const entry = Buffer.allocUnsafe(prefixBytes + bytes.length + 1);
  entry.writeUInt32BE(0, 0);
  entry.writeUInt32BE(adler32(bytes), 4);
  entry.writeInt32BE(bytes.length, 8);
  bytes.copy(entry, prefixBytes);
  entry[prefixBytes + bytes.length] = endOfRecord;
  return entry;
}

export interface LogEntry {
  readonly proposal: Proposal;
  /** The position after the entry. */
  readonly end: number;
}

export interface LogEnd {
  /** The length of the file's valid prefix. */
  readonly goodBytes: number;
  /** True if anything other than padding follows the valid prefix. */
  readonly torn: boolean;
}

/**
 * Yields every entry, and returns how the file ends. Throws SL-ZK-LOG-DAMAGED when valid entries follow a damaged one
 * within the first `syncedBytes`. These bytes were on stable storage, so an unfinished write cannot have damaged them.
 */
export async function* readLogFile(
  fs: FileSystem,
  path: string,
  syncedBytes = Number.POSITIVE_INFINITY,
): AsyncGenerator<LogEntry, LogEnd, void> {
  const handle = await fs.open(path, "read");
  try {
    const size = await handle.size();
    const window = new FileWindow(handle, size);
    const header = await window.readBytes(0, logHeader.length);
    if (header === null || !header.equals(logHeader)) return await endAt(window, path, 0, syncedBytes, "no log header");
    let offset = logHeader.length;
    for (;;) {
      const found = await readEntry(window, offset);
      if (typeof found === "string") return await endAt(window, path, offset, syncedBytes, found);
      offset = found.end;
      yield found;
    }
  } finally {
    await handle.close();
  }
}

/** The part of the file that is in memory. It moves along while the file is read. */
class FileWindow {
  readonly #handle: FileHandle;
  readonly size: number;
  #start = 0;
  #chunk: Buffer = Buffer.alloc(0);

  constructor(handle: FileHandle, size: number) {
    this.#handle = handle;
    this.size = size;
  }

  /** Returns null past the end of the file. */
  async readBytes(offset: number, count: number): Promise<Buffer | null> {
    if (offset + count > this.size) return null;
    if (offset < this.#start || offset + count > this.#start + this.#chunk.length) {
      this.#chunk = await readAt(this.#handle, offset, Math.min(Math.max(count, readBytes), this.size - offset));
      this.#start = offset;
      if (this.#chunk.length < count) return null;
    }
    return this.#chunk.subarray(offset - this.#start, offset - this.#start + count);
  }

  /** Returns whether only zeros follow. They are read in pieces, because Apache pads its files with 64 MiB. */
  async isPaddedFrom(offset: number): Promise<boolean> {
    for (let at = offset; at < this.size; at += readBytes) {
      const piece = await readAt(this.#handle, at, Math.min(readBytes, this.size - at));
      if (!piece.equals(zeros.subarray(0, piece.length))) return false;
    }
    return true;
  }

  readRest(offset: number): Promise<Buffer> {
    return readAt(this.#handle, offset, this.size - offset);
  }
}

async function readAt(handle: FileHandle, offset: number, count: number): Promise<Buffer> {
  const piece = Buffer.allocUnsafeSlow(count);
  let filled = 0;
  while (filled < count) {
    const read = await handle.read(piece.subarray(filled), offset + filled);
    if (read === 0) break;
    filled += read;
  }
  return piece.subarray(0, filled);
}

/** Returns the entry, or why there is none. */
async function readEntry(window: FileWindow, offset: number): Promise<LogEntry | string> {
  const prefix = await window.readBytes(offset, prefixBytes);
  if (prefix === null) return "the file ends inside an entry";
  const checksum = prefix.readUInt32BE(4);
  const checksumHigh = prefix.readUInt32BE(0);
  const length = prefix.readInt32BE(8);
  if (length === 0) return "padding";
  if (length < entryBytesMin || length > entryBytesMax || checksumHigh !== 0) return `Unreasonable length = ${length}`;
  const body = await window.readBytes(offset + prefixBytes, length + 1);
  if (body === null) return "the file ends inside an entry";
  return decodeEntry(body, length, checksum, offset + prefixBytes + length + 1);
}

function decodeEntry(body: Buffer, length: number, checksum: number, end: number): LogEntry | string {
  if (body[length] !== endOfRecord) return "an entry has no end mark";
  const record = Buffer.from(body.subarray(0, length));
  if (adler32(record) !== checksum) return "CRC check failed";
  try {
    return { proposal: decodeProposal(record), end };
  } catch (error) {
    if (error instanceof JuteError) return error.message;
    throw error;
  }
}

/**
 * Checks what follows the valid prefix at `offset`. Padding or a torn write is fine; a valid entry means corruption.
 */
async function endAt(
  window: FileWindow,
  path: string,
  offset: number,
  syncedBytes: number,
  reason: string,
): Promise<LogEnd> {
  if (await window.isPaddedFrom(offset)) return { goodBytes: offset, torn: false };
  if (offset >= syncedBytes) return { goodBytes: offset, torn: true };
  const rest = await window.readRest(offset);
  for (let at = 1; at + prefixBytes + entryBytesMin < rest.length; at++) {
    const length = rest.readInt32BE(at + 8);
    if (length < entryBytesMin || at + prefixBytes + length >= rest.length || rest.readUInt32BE(at) !== 0) continue;
    const body = rest.subarray(at + prefixBytes, at + prefixBytes + length + 1);
    if (body[length] !== endOfRecord) continue;
    if (typeof decodeEntry(body, length, rest.readUInt32BE(at + 4), 0) !== "string")
      throw damagedLogError(path, offset, reason);
  }
  return { goodBytes: offset, torn: true };
}
