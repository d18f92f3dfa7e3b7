/**
 * Unpacks the files that an executable carries. A file appears only when it is complete, and each call restores the
 * missing ones. So concurrent starts need no lock, and neither an interrupted start nor a disk cleaner does harm.
 */
import { mkdirSync, readdirSync, statSync } from "node:fs";
import { mkdtemp, open, rename, rm, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { brotliDecompressSync, crc32 } from "node:zlib";
import { defineError, exitCodes, getErrorMessage, isWindows, verbatim } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";

/**
 * Each command needs `program`, `resources` (our Java sources and examples) and `course` (the labs and templates), but
 * a host's daemons run without `course`. The others are unpacked at their first use. `nodes` is the executable for
 * Linux.
 */
export type PartName = "program" | "resources" | "course" | "source-maps" | "docs" | "nodes";

/** A range of the executable that contains some files, one after another. */
export interface PayloadPart {
  readonly name: PartName;
  /** In bytes. A negative offset counts from the end of the executable. */
  readonly offset: number;
  readonly length: number;
  /** The CRC-32 of the range. */
  readonly checksum: number;
  /** Whether the range is compressed with Brotli. */
  readonly isCompressed: boolean;
  readonly files: readonly (readonly [path: string, length: number])[];
}

export interface Payload {
  /** The executable that the user has started. */
  readonly file: string;
  /** Where to unpack, in order of preference. The last folder is in the user's cache. */
  readonly folders: readonly string[];
  readonly parts: readonly PayloadPart[];
}

/** Several files are flushed at once, so that the file system can combine the flushes. */
const parallelWrites = 8;
/** On Windows, a virus scanner holds a new file open for a moment. */
const busy = { retries: 50, retryMs: 100 };

/** Returns a folder that has all files of these parts. Throws SL-EXECUTABLE-DAMAGED and SL-EXECUTABLE-UNPACK. */
export async function unpackPayload({ file, folders, parts }: Payload, names: readonly PartName[]): Promise<string> {
  const problems: string[] = [];
  for (const folder of folders) {
    try {
      if (folder === folders.at(-1)) makePrivateFolder(dirname(folder));
      for (const part of parts)
        if (names.includes(part.name) && findMissing(part, folder).size > 0) await unpackPart(file, part, folder);
      return folder;
    } catch (error) {
      if (executableDamagedError.is(error)) throw error;
      problems.push(getErrorMessage(error));
    }
  }
  throw executableUnpackError(folders, problems);
}

/** Code is loaded from this folder, so nobody else may write to it. */
function makePrivateFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const { uid, mode } = statSync(folder);
  if (!isWindows && (uid !== process.getuid?.() || (mode & 0o022) !== 0))
    throw new Error(`others can write to ${folder}`);
}

/** Lists each folder once, which is faster than asking for each file. */
function findMissing({ files }: PayloadPart, root: string): Set<string> {
  const listings = new Map<string, Set<string>>();
  const missing = new Set<string>();
  for (const [path] of files) {
    const folder = path.slice(0, path.lastIndexOf("/") + 1);
    if (!listings.has(folder)) listings.set(folder, new Set(listNames(`${root}/${folder}`)));
    if (listings.get(folder)?.has(path.slice(folder.length)) !== true) missing.add(path);
  }
  return missing;
}

function listNames(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
    throw error;
  }
}

async function unpackPart(file: string, part: PayloadPart, folder: string): Promise<void> {
  const prefix = `unfinished-${part.checksum}.`;
  const remove = (path: string) => rm(path, { recursive: true, force: true, maxRetries: 3 });
  // Everybody who can start the executable must be able to read its files.
  const umask = process.umask(0o022);
  try {
    mkdirSync(folder, { recursive: true });
    const staging = await mkdtemp(`${folder}/${prefix}`);
    await writeMissing(file, part, folder, staging).finally(() => remove(staging));
    for (const name of listNames(folder)) if (name.startsWith(prefix)) await remove(`${folder}/${name}`);
  } catch (error) {
    // The first process to finish removes the staging folders of all others, whether they still run or not.
    if (findMissing(part, folder).size > 0) throw error;
  } finally {
    process.umask(umask);
  }
}

async function writeMissing(file: string, part: PayloadPart, folder: string, staging: string): Promise<void> {
  const missing = findMissing(part, folder);
  const queue = [...(await readPart(file, part))].filter(([path]) => missing.has(path)).values();
  const writers = Array.from({ length: parallelWrites }, async (_, index) => {
    for (const [path, bytes] of queue) {
      mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
      // Without the flush, a power failure could leave an empty file under the final name.
      await writeFile(`${staging}/${index}`, bytes, { flush: true });
      await moveIntoPlace(`${staging}/${index}`, `${folder}/${path}`);
    }
  });
  await Promise.allSettled(writers);
  await Promise.all(writers);
}

async function moveIntoPlace(from: string, to: string): Promise<void> {
  // Windows cannot replace a file that another process has unpacked and opened meanwhile.
  for (let retries = 0; statSync(to, { throwIfNoEntry: false }) === undefined; retries++) {
    try {
      return await rename(from, to);
    } catch (error) {
      if (!isWindows || retries === busy.retries) throw error;
      await sleep(busy.retryMs);
    }
  }
}

async function readPart(file: string, part: PayloadPart): Promise<Map<string, Buffer>> {
  await using handle = await open(file);
  const position = part.offset < 0 ? Math.max(0, (await handle.stat()).size + part.offset) : part.offset;
  const { buffer } = await handle.read(Buffer.alloc(part.length), 0, part.length, position);
  if (crc32(buffer) !== part.checksum) throw executableDamagedError(file);
  let rest = part.isCompressed ? brotliDecompressSync(buffer) : buffer;
  const files = new Map<string, Buffer>();
  for (const [path, length] of part.files) {
    files.set(path, rest.subarray(0, length));
    rest = rest.subarray(length);
  }
  return files;
}

const executableDamagedError = defineError({
  code: "SL-EXECUTABLE-DAMAGED",
  meaning: {
    en: "The single executable was truncated or modified, usually by an interrupted copy.",
    zh: "单文件版的 storm-lab 被截断或改动了，通常是因为复制中断。",
  },
  hint: { en: "download or copy the file again, in binary mode", zh: "请以二进制方式重新下载或复制这个文件" },
  exitCode: exitCodes.preflight,
  describe: (file: string) => ({
    what: { en: `${file} is incomplete or damaged`, zh: `${file} 不完整或已损坏` },
    why: { en: "its contents do not match their checksum", zh: "文件内容与校验和不匹配" },
  }),
});

const executableUnpackError = defineError({
  code: "SL-EXECUTABLE-UNPACK",
  meaning: {
    en:
      "The single executable unpacks itself next to the file or into ~/.cache/storm-lab on Linux, and into " +
      "%LOCALAPPDATA%/storm-lab on Windows. These locations are full, read-only or mounted with noexec, or gzip is " +
      "missing.",
    zh:
      "单文件版的 storm-lab 需要先解压：在 Linux 上解压到文件旁边或 ~/.cache/storm-lab，在 Windows 上解压到 " +
      "%LOCALAPPDATA%/storm-lab。这些位置已满、只读或以 noexec 挂载，或者没有 gzip。",
  },
  hint: {
    en: "free up some space, or set XDG_CACHE_HOME to a folder that you own",
    zh: "请释放磁盘空间，或将环境变量 XDG_CACHE_HOME 设为属于你的文件夹",
  },
  exitCode: exitCodes.preflight,
  describe: (folders: readonly string[], problems: readonly string[]) => ({
    what: {
      en: `storm-lab cannot unpack itself into ${folders.join(" or ")}`,
      zh: `storm-lab 无法解压到 ${folders.join(" 或 ")}`,
    },
    why: verbatim([...new Set(problems)].join("; ")),
  }),
});
