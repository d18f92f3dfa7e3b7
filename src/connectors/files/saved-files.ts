/** Saves file offsets in a savepoint, and on restore identifies the files by content (docs/design/state.md). */
import { basename } from "../../platform/base/paths.ts";
import { type FileHandle, type FileSystem, isLoopback } from "../../runtime/index.ts";
import {
  type RestoredContent,
  requireDataHost,
  type SavedEntries,
  type SystemContext,
} from "../../storm/topology/index.ts";
import { unmatchedFilesError } from "../errors.ts";
import type { Offset } from "./file-offsets.ts";
import { type FoundFile, findFiles, findRenamed } from "./find-files.ts";
import { fingerprintAt } from "./lines.ts";
import { reopenFile } from "./reopen-file.ts";

interface SavedFile extends Offset {
  readonly inode: string;
  /** The hash from `fingerprintAt`. */
  readonly fingerprint: string;
  /** True means that the file was renamed, so that the pattern no longer found it. */
  readonly isLeft: boolean;
  /** Whether the whole file was read and acked. */
  readonly isRead: boolean;
}

/** The rules for matching a saved file when several files have its content, in order of preference. */
const preferences: readonly ((saved: SavedFile, found: FoundFile) => boolean)[] = [
  (saved, found) => saved.inode === found.inode,
  (saved, found) => saved.path === found.path,
  (saved, found) => basename(saved.path) === basename(found.path),
  () => true,
];

/** Yields the savepoint entries for `offsets` (keyed by inode), skipping deleted and truncated files. */
export async function* saveFiles(fs: FileSystem, pattern: string, offsets: Iterable<[string, Offset]>): SavedEntries {
  const inodes = new Set((await findFiles(fs, pattern)).map(({ inode }) => inode));
  for (const [inode, offset] of offsets) {
    const { position } = offset;
    if (position === 0) continue;
    const saved = await readFile(fs, { ...offset, inode }, async (file): Promise<SavedFile> => {
      const fingerprint = await fingerprintAt(file, position);
      const isRead = offset.gaps === undefined && (await file.size()) === position;
      return { ...offset, inode, fingerprint, isLeft: !inodes.has(inode), isRead };
    });
    if (saved !== null) yield [[JSON.stringify(inode), JSON.stringify(saved)]];
  }
}

/**
 * Returns the offsets of the saved files found on this host, by inode. The first task reports SL-FILES-UNMATCHED for
 * missing files. Throws SL-DATA-ELSEWHERE if another host read the files and none of them is found.
 */
export async function restoreFiles(
  context: SystemContext,
  pattern: string,
  { entries }: RestoredContent,
): Promise<Map<string, Offset>> {
  const saved: SavedFile[] = [];
  for await (const part of entries) for (const [, value] of part) saved.push(JSON.parse(value) as SavedFile);
  const matches = await matchFiles(context.runtime.fs, pattern, saved);
  const unmatched = saved.filter((file) => !matches.has(file) && !(file.isLeft && file.isRead));
  const [first] = unmatched;
  if (first?.host !== undefined && matches.size === 0 && canMoveTo(first.host, context.host))
    requireDataHost(context, first.path, first.host);
  if (first !== undefined && context.thisTaskIndex === 0) context.reportError(unmatchedFilesError(pattern, unmatched));
  return new Map(
    Array.from(matches, ([{ position, gaps, mark }, { inode, path }]) => [
      inode,
      { path, position, mark, ...(gaps && { gaps }) },
    ]),
  );
}

/**
 * Returns whether the topology could move to `dataHost`. A single-machine cluster shares no host with other clusters.
 */
function canMoveTo(dataHost: string, host: string | null): boolean {
  return host !== null && !isLoopback(host) && !isLoopback(dataHost) && dataHost !== host;
}

async function matchFiles(
  fs: FileSystem,
  pattern: string,
  saved: readonly SavedFile[],
): Promise<Map<SavedFile, FoundFile>> {
  const matches = new Map<SavedFile, FoundFile>();
  const free = new Set(await findFiles(fs, pattern));
  // Match long files first, because a short file may be a prefix of a long one.
  const longestFirst = saved.toSorted((a, b) => b.position - a.position);
  const listUnmatched = () => longestFirst.filter((file) => !matches.has(file));
  for (const isPreferred of preferences) {
    for (const file of listUnmatched()) {
      for (const found of free) {
        if (!isPreferred(file, found) || !(await hasContent(fs, found, file))) continue;
        matches.set(file, found);
        free.delete(found);
        break;
      }
    }
  }
  // Also look for rotated files. They no longer match the pattern, but must still be read to the end.
  for (const file of listUnmatched()) {
    const found = await findRenamed(fs, file.path, file.inode);
    const isRotated = found !== undefined && (file.isLeft || found.path !== file.path);
    if (isRotated && (await hasContent(fs, found, file))) matches.set(file, found);
  }
  return matches;
}

async function hasContent(
  fs: FileSystem,
  found: FoundFile,
  { position, mark, fingerprint }: SavedFile,
): Promise<boolean> {
  if (found.size < position) return false;
  return (await readFile(fs, { ...found, position, mark }, (file) => fingerprintAt(file, position))) === fingerprint;
}

/** Reopens a file and reads from it. Returns null if the file is gone or has changed; see `reopenFile`. */
async function readFile<T>(
  fs: FileSystem,
  offset: Offset & { readonly inode: string },
  read: (file: FileHandle) => Promise<T>,
): Promise<T | null> {
  const file = await reopenFile(fs, offset);
  if (file === null) return null;
  try {
    return await read(file);
  } finally {
    await file.close();
  }
}
