/** Saves file offsets in a savepoint, and on restore identifies the files by content (docs/design/state.md). */
import { basename, dirname } from "../../platform/base/paths.ts";
import { isLoopback, type Runtime } from "../../runtime/index.ts";
import {
  type RestoredContent,
  requireDataHost,
  type SavedEntries,
  type SystemContext,
} from "../../storm/topology/index.ts";
import { unmatchedFilesError } from "../errors.ts";
import { type Offset, parseOffset } from "./file-offsets.ts";
import { type FoundFile, findFiles, inspectFile, matchesPattern } from "./find-files.ts";
import { followRules, type MatchRule, matchFiles } from "./match-files.ts";
import { beginsWith } from "./read-part.ts";
import { reopenFile } from "./reopen-file.ts";

interface SavedFile extends Offset {
  /** True means that the file was renamed, so that the pattern no longer found it. */
  readonly isLeft?: boolean;
  /** Whether the whole file was read and acked. */
  readonly isRead?: boolean;
}

/** Yields the savepoint entries for `offsets`. */
export async function* saveFiles({ fs, clock }: Runtime, pattern: string, offsets: readonly Offset[]): SavedEntries {
  for (const offset of offsets.filter(({ position }) => position > 0)) {
    const size =
      offset.missingMs === undefined ? await reopenFile(fs, offset, (file) => file.size(), followRules) : null;
    const isRead = offset.gaps === undefined && size === offset.position;
    const saved: SavedFile =
      size === null
        ? { ...offset, missingMs: offset.missingMs ?? clock.nowMs() }
        : { ...offset, isLeft: !matchesPattern(pattern, offset.path), isRead };
    yield [[JSON.stringify(offset.key), JSON.stringify(saved)]];
  }
}

/**
 * Returns the saved offsets, moved to the files on this host. The first task reports SL-FILES-UNMATCHED for files that
 * are gone. Throws SL-DATA-ELSEWHERE if another host read the files and none of them is found.
 */
export async function restoreFiles(
  context: SystemContext,
  pattern: string,
  { entries }: RestoredContent,
): Promise<Offset[]> {
  const { fs, clock } = context.runtime;
  const saved: SavedFile[] = [];
  for await (const part of entries) for (const [key, value] of part) saved.push(parseOffset(JSON.parse(key), value));
  const present = saved.filter(({ missingMs }) => missingMs === undefined);
  const hasContent = async (file: Offset, found: FoundFile) =>
    (await inspectFile(fs, found, (handle) => beginsWith(handle, file))) === true;
  const listed = await findFiles(fs, pattern);
  const matches = await matchFiles(present, listed, preferences, hasContent);
  // Also look outside the pattern. A rotated file must be read to the end, and an excluded one keeps its offset.
  for (const file of present.filter((each) => !matches.has(each))) {
    const found = (await findFiles(fs, dirname(file.path))).find(({ inode }) => inode === file.inode);
    if (found !== undefined && (await hasContent(file, found))) matches.set(file, found);
  }
  const unmatched = present.filter((file) => !matches.has(file) && !(file.isLeft && file.isRead));
  const [first] = unmatched;
  if (first?.host !== undefined && matches.size === 0 && canMoveTo(first.host, context.host))
    requireDataHost(context, first.path, first.host);
  if (first !== undefined && context.thisTaskIndex === 0) context.reportError(unmatchedFilesError(pattern, unmatched));
  return saved.map((file): Offset => {
    const found = matches.get(file);
    if (found === undefined) return { ...file, missingMs: file.missingMs ?? clock.nowMs() };
    // An older savepoint doesn't say where a rotated file was. The pattern stands in, because it matches itself.
    const savedPath = file.matchedPath ?? (file.isLeft ? pattern : file.path);
    const { inode, path } = found;
    return { ...file, inode, path, matchedPath: matchesPattern(pattern, path) ? path : savedPath };
  });
}

/** The rules for matching a saved file when several files have its content, in order of preference. */
const preferences: readonly MatchRule[] = [
  (saved, found) => saved.inode === found.inode,
  (saved, found) => saved.path === found.path,
  (saved, found) => basename(saved.path) === basename(found.path),
  () => true,
];

/**
 * Returns whether the topology could move to `dataHost`. A single-machine cluster shares no host with other clusters.
 */
function canMoveTo(dataHost: string, host: string | null): boolean {
  return host !== null && !isLoopback(host) && !isLoopback(dataHost) && dataHost !== host;
}
