/**
 * Defines how a class stores a version of a student's files. The version's zip has the small files and a list of the
 * large ones. Each large file has a zip of its own, so a library is sent and stored once instead of with every save.
 */
import { dirname } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { type FileTree, filesError, hashFiles, readLimitedFile, readZip } from "./file-tree.ts";

export interface SplitVersion {
  /** The small files, and the list of the large ones. */
  readonly main: FileTree;
  /** One tree for each large file, keyed by the tree's digest. */
  readonly large: ReadonlyMap<string, FileTree>;
}

/** Each line of this file has a large file's digest and its path. */
export const largeFileList = "storm-lab-large-files.txt";

export function splitVersion(files: FileTree, isLarge: (path: string, size: number) => boolean): SplitVersion {
  const main = new Map<string, Uint8Array>();
  const large = new Map<string, FileTree>();
  let list = "";
  for (const [path, bytes] of files) {
    if (!isLarge(path, bytes.length)) {
      main.set(path, bytes);
      continue;
    }
    const tree = new Map([[path, bytes]]);
    const digest = hashFiles(tree);
    large.set(digest, tree);
    list += `${digest} ${path}\n`;
  }
  if (list !== "") main.set(largeFileList, Buffer.from(list));
  return { main, large };
}

/** Returns the digests of the large files that belong to a version. */
export function listLargeFiles(main: FileTree): string[] {
  return [...new Set(new TextDecoder().decode(main.get(largeFileList)).match(/^[0-9a-f]{64}(?= )/gm))];
}

/** Reverses `splitVersion`. */
export async function joinVersion(main: FileTree, readLarge: (digest: string) => Promise<FileTree>): Promise<FileTree> {
  const files = new Map(main);
  files.delete(largeFileList);
  for (const digest of listLargeFiles(main))
    for (const [path, bytes] of await readLarge(digest)) files.set(path, bytes);
  return files;
}

/** Returns the folder with the large files of the versions in `folder`. */
export function getLargeFolder(folder: string): string {
  return `${folder}/large`;
}

/** Returns the path of a large file's zip. `folder` contains the versions. */
export function getLargePath(folder: string, digest: string): string {
  return `${getLargeFolder(folder)}/${digest}.zip`;
}

/** Returns `main` with its large files, which are stored below `folder`. Throws SL-LAB-FILES. */
export function addLargeFiles(
  fs: FileSystem,
  main: FileTree,
  folder: string,
  count?: (size: number) => void,
): Promise<FileTree> {
  return joinVersion(main, (digest) => readStoredZip(fs, getLargePath(folder, digest), count));
}

/** Reads all files of the version whose zip is at `path`. Throws SL-LAB-FILES. */
export async function readVersion(fs: FileSystem, path: string): Promise<FileTree> {
  return addLargeFiles(fs, await readStoredZip(fs, path), dirname(path));
}

async function readStoredZip(fs: FileSystem, path: string, count?: (size: number) => void): Promise<FileTree> {
  if ((await fs.stat(path)) === null) throw filesError(path, { en: "the file is missing", zh: "文件不存在" });
  return readZip(await readLimitedFile(fs, path), path, count);
}
