/** Finds files by a pattern: a folder, a path, or a path with `*`, `?` and `**`. */
import { pushAll } from "../../platform/base/index.ts";
import { basename, dirname, getRoot, join, toSlashes } from "../../platform/base/paths.ts";
import { wildcardsToRegExp } from "../../platform/base/wildcards.ts";
import {
  type FileHandle,
  type FileSystem,
  ignoreDenied,
  ignoreMissing,
  listFolderIfExists,
} from "../../runtime/index.ts";
import { isDataName, listDataFolders } from "../../storm/topology/index.ts";

export interface FoundFile {
  readonly path: string;
  readonly inode: string;
  readonly size: number;
  readonly modifiedMs: number;
  readonly createdMs?: number | undefined;
}

/** An unterminated last line is treated as complete once the file has not changed for this long. */
export const quietMs = 5000;
/** How long to keep following a renamed file, because its writer may not reopen the path immediately. */
export const leftMs = 60_000;

/** Compressed files are found only by their own names. */
const compressed = /\.(gz|bz2|xz|zst|zip)$/;
/**
 * The names of hidden files, of backups, and of what editors, `sed -i` and downloads write on the way to a file.
 * A wildcard finds them only if it has the same form, such as `*.bak`.
 */
const sideFiles = [
  /^\./,
  /^#.*#$|^~\$|~$|___jb_\w+___$|^sed(?![a-z]+$)[A-Za-z\d]{6}$/,
  /\.(bak|orig|te?mp|swp|part|partial|filepart|crdownload|crswap|download)$/i,
];

/**
 * Returns each file once, the oldest first. For a folder, returns the files directly in it.
 */
export async function findFiles(fs: FileSystem, pattern: string): Promise<FoundFile[]> {
  const isFolder = (await fs.stat(pattern))?.kind === "directory";
  const paths = await expand(fs, isFolder ? join(pattern, "*") : pattern);
  const found = new Map<string, FoundFile>();
  for (const path of paths) {
    const stat = await fs.stat(path);
    if (stat?.kind !== "file") continue;
    const { inode, size, modifiedMs, createdMs } = stat;
    found.set(inode, { path, inode, size, modifiedMs, createdMs });
  }
  return [...found.values()].sort(compareAge);
}

/** Returns whether `findFiles` would find a file at this path, which need not exist. */
export function matchesPattern(pattern: string, path: string): boolean {
  if (dirname(path) === pattern) return matchesName("*", basename(path));
  const parts = splitPattern(pattern);
  const names = splitPath(path);
  const matchesFrom = (partIndex: number, nameIndex: number): boolean => {
    const part = parts[partIndex];
    const name = names[nameIndex];
    if (part === undefined || name === undefined) return part === name;
    if (part !== "**") return matchesName(part, name) && matchesFrom(partIndex + 1, nameIndex + 1);
    return matchesFrom(partIndex + 1, nameIndex) || (isDataName(name) && matchesFrom(partIndex, nameIndex + 1));
  };
  return getRoot(pattern) === getRoot(path) && matchesFrom(0, 0);
}

/** Sorts the oldest file first. */
export function compareAge(a: FoundFile, b: FoundFile): number {
  return a.modifiedMs - b.modifiedMs || (a.path < b.path ? -1 : 1);
}

/** Opens the file. Returns null if the path no longer exists or now refers to another file. */
export async function openFound(
  fs: FileSystem,
  { path, inode }: Pick<FoundFile, "path" | "inode">,
): Promise<FileHandle | null> {
  const handle = await fs.open(path, "read").catch((error: unknown) => ignoreMissing(error, null));
  if (handle === null || (await fs.stat(path))?.inode === inode) return handle;
  await handle.close();
  return null;
}

/** Returns the result of `read`, or null if the file is gone, replaced or unreadable. */
export async function inspectFile<T>(
  fs: FileSystem,
  found: Pick<FoundFile, "path" | "inode">,
  read: (file: FileHandle) => Promise<T>,
): Promise<T | null> {
  const file = await openFound(fs, found).catch((error: unknown) => ignoreDenied(error, null));
  return file && read(file).finally(() => file.close());
}

async function expand(fs: FileSystem, pattern: string): Promise<string[]> {
  let paths = [getRoot(pattern) || "/"];
  for (const part of splitPattern(pattern)) {
    if (part === "**") {
      paths = await listFolderTrees(fs, paths);
      continue;
    }
    if (!/[*?]/.test(part)) {
      paths = paths.map((path) => join(path, part));
      continue;
    }
    const names = await Promise.all(paths.map(async (path) => ({ path, names: await listFolderIfExists(fs, path) })));
    const matches = (name: string) => matchesName(part, name);
    paths = names.flatMap(({ path, names }) => names.filter(matches).map((name) => join(path, name)));
  }
  return paths;
}

function splitPath(path: string): string[] {
  return toSlashes(path)
    .slice(getRoot(path).length)
    .split("/")
    .filter((each) => each !== "");
}

function splitPattern(pattern: string): string[] {
  const parts = splitPath(pattern);
  return parts.at(-1) === "**" ? [...parts, "*"] : parts;
}

function matchesName(part: string, name: string): boolean {
  if (!/[*?]/.test(part)) return part === name;
  return (
    wildcardsToRegExp(part).test(name) &&
    !compressed.test(name) &&
    sideFiles.every((form) => form.test(part) || !form.test(name))
  );
}

/** Returns the folders and all data folders below them. A folder that links lead to is listed only once. */
async function listFolderTrees(fs: FileSystem, roots: readonly string[]): Promise<string[]> {
  const paths = [...roots];
  const folders = new Map<string, string>();
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const stat = await fs.stat(path);
    if (stat?.kind !== "directory" || folders.has(stat.inode)) continue;
    folders.set(stat.inode, path);
    pushAll(paths, await listDataFolders(fs, path));
  }
  return [...folders.values()];
}
