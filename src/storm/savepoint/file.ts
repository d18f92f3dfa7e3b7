/**
 * Reads and writes savepoint files, one chunk at a time. A file consists of a JSON line that lists the sections, the
 * concatenated sections, and a final line with the SHA-256 of everything before it.
 */
import { createHash } from "node:crypto";
import type { StormLabError } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { dataFormats, type FileHandle, type FileSystem, requireDataFormat } from "../../runtime/index.ts";
import { areSections, findBadEntry } from "./check-contents.ts";
import { savepointFileError } from "./errors.ts";
import type { Section } from "./protocol.ts";

const format = "storm-lab savepoint";
const version = dataFormats.savepoint;
const beginning = `{"format":"${format}",`;
const chunkBytes = 1024 * 1024;
/** 64 hexadecimal digits and a line break. */
const checksumBytes = 65;

export interface SavepointHeader {
  readonly topologyName: string;
  /** In milliseconds since 1970. */
  readonly createdAtMs: number;
  readonly sections: readonly Section[];
}

export interface SavepointFile extends SavepointHeader, AsyncDisposable {
  /** Returns the bytes of the section with this index. */
  readSection(index: number): AsyncIterable<Uint8Array>;
}

/**
 * Writes the file atomically, readable only by its owner, and returns its size in bytes. `readSection` must return
 * exactly the section's declared size. Throws `FsError` and any error from `readSection`.
 */
export async function writeSavepointFile(
  fs: FileSystem,
  path: string,
  header: SavepointHeader,
  readSection: (index: number) => AsyncIterable<Uint8Array>,
): Promise<number> {
  const partPath = `${path}.part`;
  await fs.writeFile(partPath, new Uint8Array(), 0o600);
  const handle = await fs.open(partPath, "read-write");
  const hash = createHash("sha256");
  let size = 0;
  const append = async (bytes: Uint8Array): Promise<void> => {
    await handle.write(bytes, size);
    hash.update(bytes);
    size += bytes.length;
  };
  try {
    await append(Buffer.from(`${JSON.stringify({ format, version, ...header })}\n`));
    for (const index of header.sections.keys()) for await (const bytes of readSection(index)) await append(bytes);
    await handle.write(Buffer.from(`${hash.digest("hex")}\n`), size);
    await handle.sync();
  } catch (error) {
    await handle.close();
    await fs.remove(partPath);
    throw error;
  }
  await handle.close();
  await fs.rename(partPath, path);
  // Not every system can sync a folder.
  await fs.syncDirectory(dirname(path)).catch(() => undefined);
  return size + checksumBytes;
}

/** Checks the whole file, including each of its entries. Throws SL-SAVEPOINT-FILE. */
export async function openSavepointFile(fs: FileSystem, path: string): Promise<SavepointFile> {
  const stat = await fs.stat(path);
  if (stat?.kind !== "file") throw badFileError(path, stat === null ? reasons.missing : reasons.noFile);
  const handle = await fs.open(path, "read");
  try {
    const { header, headerBytes } = await verify(handle, path);
    const readSection = (index: number) => {
      const start = header.sections.slice(0, index).reduce((sum, { bytes }) => sum + bytes, headerBytes);
      return readRange(handle, start, start + (header.sections[index]?.bytes ?? 0));
    };
    for (const [index, section] of header.sections.entries()) {
      const entry = await findBadEntry(section, readSection(index));
      if (entry !== null) throw badContentsError(path, describeBadEntry(section, entry));
    }
    return { ...header, readSection, [Symbol.asyncDispose]: () => handle.close() };
  } catch (error) {
    await handle.close();
    throw error;
  }
}

async function verify(handle: FileHandle, path: string): Promise<{ header: SavepointHeader; headerBytes: number }> {
  const size = await handle.size();
  if ((await readText(handle, 0, Math.min(size, beginning.length))) !== beginning)
    throw badFileError(path, reasons.other);
  const end = Math.max(0, size - checksumBytes);
  const hash = createHash("sha256");
  let position = 0;
  let headerBytes = 0;
  for await (const bytes of readRange(handle, 0, end)) {
    hash.update(bytes);
    if (headerBytes === 0 && bytes.includes(0x0a)) headerBytes = position + bytes.indexOf(0x0a) + 1;
    position += bytes.length;
  }
  if ((await readText(handle, end, size)) !== `${hash.digest("hex")}\n`) throw badFileError(path, reasons.damaged);
  const header = JSON.parse(await readText(handle, 0, headerBytes)) as SavepointHeader & { readonly version: number };
  requireDataFormat("savepoint", header.version, path);
  if (!areSections(header.sections, end - headerBytes)) throw badContentsError(path, reasons.sections);
  return { header, headerBytes };
}

async function* readRange(handle: FileHandle, start: number, end: number): AsyncGenerator<Uint8Array> {
  for (let position = start; position < end;) {
    const bytes = new Uint8Array(Math.min(chunkBytes, end - position));
    const count = await handle.read(bytes, position);
    if (count === 0) throw new Error("the savepoint file was truncated while it was being read");
    yield bytes.subarray(0, count);
    position += count;
  }
}

async function readText(handle: FileHandle, start: number, end: number): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const bytes of readRange(handle, start, end)) chunks.push(bytes);
  return Buffer.concat(chunks).toString();
}

const reasons = {
  missing: { en: "the file does not exist", zh: "文件不存在" },
  noFile: { en: "it is not a regular file", zh: "它不是普通文件" },
  sections: { en: "the list of sections in its header is invalid", zh: "文件头中的分段列表无效" },
  other: { en: "the file does not start with a savepoint header", zh: "文件头不是 savepoint 格式" },
  damaged: { en: "the file is truncated or damaged (checksum mismatch)", zh: "文件不完整或已损坏（校验和不匹配）" },
} as const;

function describeBadEntry({ kind, component }: Section, entry: number): Text {
  return {
    en: `entry ${entry} in the ${kind} section of "${component}" is invalid or missing`,
    zh: `“${component}”的 ${kind} 分段中，第 ${entry} 条记录无效或缺失`,
  };
}

/** The checksum is right, so another copy of the file would not help. */
function badContentsError(path: string, why: Text): StormLabError {
  return savepointFileError({
    what: { en: `cannot restore ${path}`, zh: `无法恢复 ${path}` },
    why,
    hint: { en: "no changes were made; use another savepoint", zh: "未做任何更改；请改用其他 savepoint" },
  });
}

function badFileError(path: string, why: Text): StormLabError {
  return savepointFileError({
    what: { en: `cannot restore ${path}`, zh: `无法恢复 ${path}` },
    why,
    hint: {
      en: "no changes were made; specify a savepoint file, or copy the file again",
      zh: "未做任何更改；请指定 savepoint 文件，或重新复制该文件",
    },
  });
}
