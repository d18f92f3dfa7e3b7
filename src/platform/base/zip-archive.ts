/**
 * The format of zip archives and jars: finds their files, reads them, and writes archives. Only this file depends on
 * the record layout. Source: PKWARE's APPNOTE, 4.3 and 4.5.3.
 */

import { constants, crc32, inflateRawSync } from "node:zlib";
import { decodeDamagedText } from "./decode-text.ts";

/** Each record begins with its signature, and has this length without names, extra fields and comments. */
const records = {
  local: { signature: 0x04034b50, bytes: 30 },
  central: { signature: 0x02014b50, bytes: 46 },
  end: { signature: 0x06054b50, bytes: 22 },
  end64: { signature: 0x06064b50, bytes: 56 },
  locator: { signature: 0x07064b50, bytes: 20 },
} as const;
const methods = { stored: 0, deflated: 8 } as const;
const flags = { encrypted: 0x1, utf8: 0x800 } as const;
/** The limit for the length of names, extra fields and comments, and for the end record's file count. */
const uint16Max = 0xffff;
/** A size or an offset with this value is stored in the Zip64 extra field instead. */
const inZip64 = 0xffffffff;
const zip64ExtraId = 1;
/** Version 2.0 of the format has DEFLATE and folders. Version 4.5 has Zip64. */
const versions = { plain: 20, zip64: 45 } as const;
const unix = 3;
const plainFileMode = 0o100644;
const folderMode = 0o40755;
/** 1980-01-01, the first day that the format can name. A fixed date gives the same bytes for the same files. */
const firstDay = 0x21 << 16;

/** The number of trailing bytes that always include the location of the central directory. */
export const zipTailBytes = records.end64.bytes + records.locator.bytes + records.end.bytes + uint16Max;
/** The maximum size of a local file header. */
export const zipHeaderBytesMax = records.local.bytes + 2 * uint16Max;

/** The metadata of a file in an archive. */
interface Description {
  readonly method: number;
  /** The date and the time, as MS-DOS writes them. */
  readonly modified: number;
  readonly checksum: number;
  /** The unpacked size in bytes. An archive may lie about it. */
  readonly size: number;
}

/** A file in the directory of an archive. */
export interface ZipEntry extends Description {
  readonly name: string;
  readonly isEncrypted: boolean;
  readonly packedSize: number;
  /** The offset of the entry's local header, from the start of the file that contains the archive. */
  readonly offset: number;
}

/** A file's metadata and its stored, possibly compressed, bytes. */
export interface PackedFile extends Description {
  readonly data: Uint8Array;
}

/** A candidate location of the central directory. `shift` is added to its offsets. */
export interface DirectoryPlace {
  readonly from: number;
  readonly to: number;
  readonly shift: number;
}

/**
 * Returns candidate locations of the central directory, or null if this is not a zip archive. `tail` is the last
 * `zipTailBytes` of a file of `size` bytes. If a program is prepended to the archive, there are two candidates, because
 * offsets may be relative to the archive or to the file.
 */
export function locateZipDirectory(tail: Buffer, size: number): DirectoryPlace[] | null {
  const signature = Buffer.alloc(4);
  signature.writeUInt32LE(records.end.signature);
  const end = tail.lastIndexOf(signature);
  if (!isRecord(tail, end, "end")) return null;
  const end64 = end - records.locator.bytes - records.end64.bytes;
  const isZip64 = isRecord(tail, end64, "end64");
  const bytes = isZip64 ? tail.readUIntLE(end64 + 40, 6) : tail.readUInt32LE(end + 12);
  const offset = isZip64 ? tail.readUIntLE(end64 + 48, 6) : tail.readUInt32LE(end + 16);
  const directoryEnd = size - tail.length + (isZip64 ? end64 : end);
  return [offset, directoryEnd - bytes]
    .filter((from) => from >= 0 && from + bytes <= size)
    .map((from) => ({ from, to: from + bytes, shift: from - offset }));
}

/** Returns the entries in the order of the directory, or null if these bytes are not a central directory. */
export function parseZipDirectory(directory: Buffer, shift: number): ZipEntry[] | null {
  const entries: ZipEntry[] = [];
  let at = 0;
  while (isRecord(directory, at, "central")) {
    const nameStart = at + records.central.bytes;
    const extraStart = nameStart + directory.readUInt16LE(at + 28);
    const commentStart = extraStart + directory.readUInt16LE(at + 30);
    const narrow = [directory.readUInt32LE(at + 24), directory.readUInt32LE(at + 20), directory.readUInt32LE(at + 42)];
    const [size = 0, packedSize = 0, offset = 0] = narrow.includes(inZip64)
      ? widen(narrow, directory.subarray(extraStart, commentStart))
      : narrow;
    entries.push({
      name: decodeName(directory, nameStart, extraStart),
      isEncrypted: (directory.readUInt16LE(at + 8) & flags.encrypted) !== 0,
      method: directory.readUInt16LE(at + 10),
      modified: directory.readUInt32LE(at + 12),
      checksum: directory.readUInt32LE(at + 16),
      size,
      packedSize,
      offset: offset + shift,
    });
    at = commentStart + directory.readUInt16LE(at + 32);
  }
  return entries.length === 0 && directory.length > 0 ? null : entries;
}

/** Replaces each placeholder value with the real value from the Zip64 extra field. */
function widen(values: readonly number[], extra: Buffer): number[] {
  let at = 0;
  while (at + 4 <= extra.length && extra.readUInt16LE(at) !== zip64ExtraId) at += 4 + extra.readUInt16LE(at + 2);
  at += 4;
  return values.map((value) => {
    if (value !== inZip64 || at + 8 > extra.length) return value;
    at += 8;
    return extra.readUIntLE(at - 8, 6);
  });
}

/** Returns the entries of an archive in memory, or null if it has no directory. */
export function listZipEntries(archive: Uint8Array): ZipEntry[] | null {
  const bytes = toBuffer(archive);
  for (const { from, to, shift } of locateZipDirectory(bytes.subarray(-zipTailBytes), bytes.length) ?? []) {
    const entries = parseZipDirectory(bytes.subarray(from, to), shift);
    if (entries !== null) return entries;
  }
  return null;
}

/** Returns true if the bytes start with a zip signature. The archive may still be truncated. */
export function beginsAsZip(bytes: Uint8Array): boolean {
  return isRecord(toBuffer(bytes), 0, "local");
}

/** Returns a file without unpacking it. Throws an Error if the archive does not hold all of it. */
export function getPackedFile(archive: Uint8Array, entry: ZipEntry): PackedFile {
  const data = skipZipHeader(toBuffer(archive), entry.offset).subarray(0, entry.packedSize);
  if (data.length < entry.packedSize) throw new Error(`it ends in the middle of ${entry.name}`);
  return { method: entry.method, modified: entry.modified, checksum: entry.checksum, size: entry.size, data };
}

/**
 * Returns the content of a file, or null if it has more than `bytesMax` bytes, whatever the archive claims.
 * A stored file shares its memory with the archive. Throws an Error if the file is broken, is encrypted,
 * or has another compression than DEFLATE.
 */
export function readZipEntry(archive: Uint8Array, entry: ZipEntry, bytesMax: number): Buffer | null {
  if (entry.isEncrypted) throw new Error(`${entry.name} is encrypted`);
  const { method, data } = getPackedFile(archive, entry);
  if (method === methods.stored) return data.length > bytesMax ? null : toBuffer(data);
  if (method !== methods.deflated) throw new Error(`${entry.name} has the unknown compression ${method}`);
  try {
    // zlib refuses a limit of 0.
    const content = inflateRawSync(data, { maxOutputLength: bytesMax + 1 });
    return content.length > bytesMax ? null : content;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE") return null;
    throw error;
  }
}

/**
 * Decompresses the first `packedBytes` of a file. `bytes` begins with the file's header. Throws an Error if it is
 * broken.
 */
export function readZipEntryStart(bytes: Buffer, { method }: ZipEntry, packedBytes: number): Buffer {
  const data = skipZipHeader(bytes, 0).subarray(0, packedBytes);
  return method === methods.stored ? data : inflateRawSync(data, { finishFlush: constants.Z_SYNC_FLUSH });
}

/** Returns the bytes after the header that begins at `at`. Throws an Error if none begins there. */
export function skipZipHeader(bytes: Buffer, at: number): Buffer {
  if (!isRecord(bytes, at, "local")) throw new Error(`no file begins at byte ${at}`);
  return bytes.subarray(at + records.local.bytes + bytes.readUInt16LE(at + 26) + bytes.readUInt16LE(at + 28));
}

/** Prepares a file for an archive. It is stored uncompressed unless its `deflated` form is given. */
export function packFile(content: Uint8Array, deflated?: Uint8Array): PackedFile {
  return {
    method: deflated === undefined ? methods.stored : methods.deflated,
    modified: firstDay,
    checksum: crc32(content),
    size: content.length,
    data: deflated ?? content,
  };
}

/** Encodes `files`, keyed by path, in order. Throws a RangeError if the archive would have 4 GB or more. */
export function encodeZip(files: ReadonlyMap<string, PackedFile>): Buffer<ArrayBuffer> {
  const parts: Uint8Array[] = [];
  const directory: Uint8Array[] = [];
  let offset = 0;
  let directoryBytes = 0;
  for (const [path, file] of files) {
    const name = Buffer.from(path);
    const local = createRecord("local");
    local.writeUInt16LE(versions.plain, 4);
    local.writeUInt16LE(name.length === path.length ? 0 : flags.utf8, 6);
    local.writeUInt16LE(file.method, 8);
    local.writeUInt32LE(file.modified, 10);
    local.writeUInt32LE(file.checksum, 14);
    local.writeUInt32LE(file.data.length, 18);
    local.writeUInt32LE(file.size, 22);
    local.writeUInt16LE(name.length, 26);
    const central = createRecord("central");
    central.writeUInt8(versions.plain, 4);
    central.writeUInt8(unix, 5);
    local.copy(central, 6, 4);
    central.writeUInt16LE(path.endsWith("/") ? folderMode : plainFileMode, 40);
    central.writeUInt32LE(offset, 42);
    parts.push(local, name, file.data);
    directory.push(central, name);
    offset += local.length + name.length + file.data.length;
    directoryBytes += central.length + name.length;
  }
  return Buffer.concat([...parts, ...directory, encodeEnd(files.size, offset, directoryBytes)]);
}

/** Encodes the end of the central directory, with Zip64 records if there are too many files. */
function encodeEnd(count: number, offset: number, directoryBytes: number): Buffer {
  const end = createRecord("end");
  for (const at of [8, 10]) end.writeUInt16LE(Math.min(count, uint16Max), at);
  end.writeUInt32LE(directoryBytes, 12);
  end.writeUInt32LE(offset, 16);
  if (count < uint16Max) return end;
  const end64 = createRecord("end64");
  end64.writeUInt32LE(records.end64.bytes - 12, 4);
  for (const at of [12, 14]) end64.writeUInt16LE(versions.zip64, at);
  for (const at of [24, 32]) end64.writeUInt32LE(count, at);
  end64.writeUInt32LE(directoryBytes, 40);
  end64.writeUInt32LE(offset, 48);
  const locator = createRecord("locator");
  locator.writeUInt32LE(offset + directoryBytes, 8);
  locator.writeUInt32LE(1, 16);
  return Buffer.concat([end64, locator, end]);
}

function createRecord(kind: keyof typeof records): Buffer {
  const record = Buffer.alloc(records[kind].bytes);
  record.writeUInt32LE(records[kind].signature, 0);
  return record;
}

function isRecord(bytes: Buffer, at: number, kind: keyof typeof records): boolean {
  return at >= 0 && at + records[kind].bytes <= bytes.length && bytes.readUInt32LE(at) === records[kind].signature;
}

function toBuffer({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}

/** Decodes a file name, which Windows may have written in its local code page. */
function decodeName(directory: Buffer, start: number, end: number): string {
  const name = directory.toString("utf8", start, end);
  return name.includes("\ufffd") ? decodeDamagedText(directory.subarray(start, end)) : name;
}
