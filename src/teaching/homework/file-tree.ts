/** Reads untrusted files from a folder or an archive into memory, with size limits. Paths and links cannot escape. */

import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { defineError, escapeControls, exitCodes, must, StormLabError } from "../../platform/base/index.ts";
import { dirname, join, toSlashes } from "../../platform/base/paths.ts";
import { readTar } from "../../platform/base/tar.ts";
import { listZipEntries, readZipEntry } from "../../platform/base/zip-archive.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { FileSystem } from "../../runtime/index.ts";

/** File contents, keyed by relative path with forward slashes. */
export type FileTree = ReadonlyMap<string, Uint8Array>;

/** The size limit, which is large enough for a jar with its libraries. */
const mbMax = 64;
const bytesMax = mbMax * 1024 * 1024;
const entriesMax = 10_000;
/** Matches the metadata files that editors, Git and operating systems add. */
export const ignoredPaths = /(^|\/)(\.[^/]*|__MACOSX|Thumbs\.db)(\/|$)/;

/**
 * Returns the files below `folder`, without links. `accepts` filters both files and folders by their relative path.
 * Throws SL-LAB-FILES.
 */
export async function readFolder(
  fs: FileSystem,
  folder: string,
  accepts: (path: string) => boolean = () => true,
): Promise<FileTree> {
  const files = new Map<string, Uint8Array>();
  const root = await fs.realPath(folder);
  if (root === null) return files;
  const count = createCounter(folder);
  const add = async (prefix: string): Promise<void> => {
    for (const path of (await fs.list(join(root, prefix))).map((name) => `${prefix}${name}`)) {
      const full = join(root, path);
      if (ignoredPaths.test(path) || !accepts(path)) continue;
      if (toSlashes((await fs.realPath(full)) ?? "") !== full) continue;
      const stat = await fs.stat(full);
      count(stat?.kind === "file" ? stat.size : 0);
      if (stat?.kind === "directory") await add(`${path}/`);
      else if (stat?.kind === "file") files.set(path, await fs.readFile(full));
    }
  };
  await add("");
  return files;
}

/** Reads a file. Throws SL-LAB-FILES if it is too large. */
export async function readLimitedFile(fs: FileSystem, path: string): Promise<Uint8Array> {
  createCounter(path)((await fs.stat(path))?.size ?? 0);
  return fs.readFile(path);
}

/**
 * Unpacks a zip into memory. `name` appears in error messages. Pass the same `count` to apply the size limits to
 * several archives together. Throws SL-LAB-FILES.
 */
export function readZip(archive: Uint8Array, name: string, count = createCounter(name)): FileTree {
  const files = new Map<string, Uint8Array>();
  try {
    for (const entry of must(listZipEntries(archive), "the list of files")) {
      const path = toFilePath(name, entry.name);
      if (path === null) continue;
      count(Math.max(entry.size, entry.packedSize));
      files.set(path, must(readZipEntry(archive, entry, entry.size), "a file of the size that it claims"));
    }
  } catch (error) {
    if (error instanceof StormLabError) throw error;
    throw filesError(name, {
      en: "it is not a zip file, is damaged, or is password-protected",
      zh: "不是 zip 文件、已损坏或有密码保护",
    });
  }
  return files;
}

/** Works like `readZip`, for a tar archive with or without gzip. Links are left out. */
export function readTarball(archive: Uint8Array, name: string, count: (size: number) => void): FileTree {
  const files = new Map<string, Uint8Array>();
  try {
    const isCompressed = archive[0] === 0x1f && archive[1] === 0x8b;
    const tar = isCompressed ? gunzipSync(archive, { maxOutputLength: bytesMax }) : archive;
    count(tar.length);
    for (const entry of must(readTar(tar, true), "the list of files")) {
      const path = toFilePath(name, entry.path);
      if (path === null) continue;
      count(0);
      files.set(path, entry.bytes);
    }
  } catch (error) {
    if (error instanceof StormLabError) throw error;
    throw filesError(name, {
      en: `it is not a tar archive, is damaged, or is larger than ${mbMax} MB`,
      zh: `不是 tar 包、已损坏或超过 ${mbMax} MB`,
    });
  }
  return files;
}

export async function writeFolder(fs: FileSystem, files: FileTree, folder: string): Promise<void> {
  await fs.makeDirectory(folder);
  for (const [path, bytes] of files) {
    await fs.makeDirectory(dirname(join(folder, path)));
    await fs.writeFile(join(folder, path), bytes);
  }
}

/** Returns the files whose path begins with `prefix`, with that prefix removed. */
export function selectSubtree(files: FileTree, prefix: string): FileTree {
  return new Map(
    [...files].flatMap(([path, bytes]) => (path.startsWith(prefix) ? [[path.slice(prefix.length), bytes]] : [])),
  );
}

/** Returns the SHA-256 of all paths and contents, in hexadecimal. */
export function hashFiles(files: FileTree): string {
  const hash = createHash("sha256");
  for (const [path, bytes] of [...files].sort(([a], [b]) => (a < b ? -1 : 1)))
    hash.update(`${path}\0${bytes.length}\0`).update(bytes);
  return hash.digest("hex");
}

export const filesError = defineError({
  code: "SL-LAB-FILES",
  meaning: {
    en: "The files of a lab or submission cannot be read: there are too many, they are too large, or the zip file is damaged.",
    zh: "无法读取实验或作业的文件：文件太多、太大，或 zip 已损坏。",
  },
  hint: { en: "create a new zip file that contains only the required files", zh: "只把需要的文件打包成新的 zip" },
  exitCode: exitCodes.refused,
  describe: (name: string, why: Text) => ({
    what: { en: `${name} cannot be used`, zh: `无法使用 ${name}` },
    why,
  }),
});

/** Returns a function to call with each file's size. It throws SL-LAB-FILES once the totals exceed a limit. */
export function createCounter(name: string): (size: number) => void {
  let entries = 0;
  let bytes = 0;
  return (size) => {
    bytes += size;
    if (++entries <= entriesMax && bytes <= bytesMax) return;
    throw filesError(name, {
      en: `it exceeds ${entriesMax} files or ${mbMax} MB`,
      zh: `超过了 ${entriesMax} 个文件或 ${mbMax} MB 的上限`,
    });
  };
}

/** Returns the normalized path of an archive entry, or null for a folder or an ignored file. */
function toFilePath(archive: string, entry: string): string | null {
  // Windows PowerShell 5.1 writes backslashes.
  const path = entry.replaceAll("\\", "/").replace(/^\.\//, "");
  if (/^\/|[:\0]|(^|\/)\.\.(\/|$)/.test(path)) throw badPathError(archive, path);
  return path === "" || path.endsWith("/") || ignoredPaths.test(path) ? null : path;
}

function badPathError(name: string, path: string): StormLabError {
  const shown = escapeControls(path);
  return filesError(name, {
    en: `the path ${shown} may point outside its folder`,
    zh: `其中的路径 ${shown} 可能指向文件夹之外`,
  });
}
