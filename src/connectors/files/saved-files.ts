/** Saves file offsets in a savepoint, and on restore identifies the files by content (docs/design/state.md). */
import { createHash } from "node:crypto";
import { basename } from "../../platform/base/paths.ts";
import { type FileHandle, type FileSystem, isLoopback, readBytes } from "../../runtime/index.ts";
import {
  type RestoredContent,
  requireDataHost,
  type SavedEntries,
  type SystemContext,
} from "../../storm/topology/index.ts";
import { unmatchedFilesError } from "../errors.ts";
import { findFreeInode, type Offset, parseOffset } from "./file-offsets.ts";
import { type FoundFile, findFiles, findRenamed, inspectFile, matchesPattern } from "./find-files.ts";
import { type MatchRule, matchFiles } from "./match-files.ts";
import { hasMark, pickReadPart } from "./read-part.ts";
import { reopenFile } from "./reopen-file.ts";

interface SavedFile extends Offset {
  /** The hash from `fingerprintAt`. */
  readonly fingerprint: string;
  /** True means that the file was renamed, so that the pattern no longer found it. */
  readonly isLeft: boolean;
  /** Whether the whole file was read and acked. */
  readonly isRead: boolean;
}

/** A fingerprint covers this many bytes at each end of the text, so that a large log does not delay a savepoint. */
const fingerprintBytes = 4 * 1024 * 1024;

/** The rules for matching a saved file when several files have its content, in order of preference. */
const preferences: readonly MatchRule[] = [
  (saved, found) => saved.inode === found.inode,
  (saved, found) => saved.path === found.path,
  (saved, found) => basename(saved.path) === basename(found.path),
  () => true,
];

/** Yields the savepoint entries for `offsets`, skipping deleted and truncated files. */
export async function* saveFiles(fs: FileSystem, pattern: string, offsets: readonly Offset[]): SavedEntries {
  const inodes = new Set((await findFiles(fs, pattern)).map(({ inode }) => inode));
  for (const offset of offsets) {
    const { inode, position } = offset;
    // The spout compares an excluded file with its offset once a pattern finds the file again.
    if (offset.isExcluded) yield [[JSON.stringify(inode), JSON.stringify(offset)]];
    if (position === 0 || offset.missingMs !== undefined) continue;
    const saved = await reopenFile(fs, offset, async (file): Promise<SavedFile> => {
      const fingerprint = await fingerprintAt(file, position);
      const isRead = offset.gaps === undefined && (await file.size()) === position;
      return { ...offset, fingerprint, isLeft: !inodes.has(inode), isRead };
    });
    if (saved !== null) yield [[JSON.stringify(inode), JSON.stringify(saved)]];
  }
}

/**
 * Returns the offsets of the saved files found on this host. The first task reports SL-FILES-UNMATCHED for
 * missing files. Throws SL-DATA-ELSEWHERE if another host read the files and none of them is found.
 */
export async function restoreFiles(
  context: SystemContext,
  pattern: string,
  { entries }: RestoredContent,
): Promise<Offset[]> {
  const saved: SavedFile[] = [];
  const excluded: Offset[] = [];
  for await (const part of entries)
    for (const file of part.map(([, value]) => parseOffset<SavedFile>(value)))
      (file.isExcluded ? excluded : saved).push(file);
  const matches = await matchSaved(context.runtime.fs, pattern, saved);
  const unmatched = saved.filter((file) => !matches.has(file) && !(file.isLeft && file.isRead));
  const [first] = unmatched;
  if (first?.host !== undefined && matches.size === 0 && canMoveTo(first.host, context.host))
    requireDataHost(context, first.path, first.host);
  if (first !== undefined && context.thisTaskIndex === 0) context.reportError(unmatchedFilesError(pattern, unmatched));
  const offsets = Array.from(matches, ([file, { inode, path }]): Offset => {
    const { position, gaps } = file;
    // An older savepoint doesn't say where a rotated file was. The pattern stands in, because it matches itself.
    const savedPath = file.matchedPath ?? (file.isLeft ? pattern : file.path);
    const matchedPath = matchesPattern(pattern, path) ? path : savedPath;
    return { inode, path, matchedPath, position, ...(gaps && { gaps }), ...pickReadPart(file) };
  });
  const taken = new Set(offsets.map(({ inode }) => inode));
  for (const offset of excluded) {
    const inode = findFreeInode(offset.inode, taken);
    taken.add(inode);
    offsets.push({ ...offset, inode });
  }
  return offsets;
}

/**
 * Returns whether the topology could move to `dataHost`. A single-machine cluster shares no host with other clusters.
 */
function canMoveTo(dataHost: string, host: string | null): boolean {
  return host !== null && !isLoopback(host) && !isLoopback(dataHost) && dataHost !== host;
}

async function matchSaved(
  fs: FileSystem,
  pattern: string,
  saved: readonly SavedFile[],
): Promise<Map<SavedFile, FoundFile>> {
  const hasContent = async (file: SavedFile, found: FoundFile) => {
    const compare = async (handle: FileHandle) =>
      (await hasMark(handle, file)) && (await fingerprintAt(handle, file.position)) === file.fingerprint;
    return (await inspectFile(fs, found, compare)) === true;
  };
  const matches = await matchFiles(saved, await findFiles(fs, pattern), preferences, hasContent);
  // Also look outside the pattern. A rotated file must be read to the end, and an excluded one keeps its offset.
  for (const file of saved.filter((each) => !matches.has(each))) {
    const found = await findRenamed(fs, file.path, file.inode);
    if (found !== undefined && (await hasContent(file, found))) matches.set(file, found);
  }
  return matches;
}

/** Hashes the text before a position, to distinguish a copy of a file from another file with the same mark. */
async function fingerprintAt(file: FileHandle, position: number): Promise<string> {
  const headEnd = Math.min(position, fingerprintBytes);
  const tailStart = Math.max(headEnd, position - fingerprintBytes);
  const hash = createHash("sha256").update(await readBytes(file, 0, headEnd));
  return hash.update(await readBytes(file, tailStart, position - tailStart)).digest("hex");
}
