/**
 * Decides which file continues content that was read before (docs/design/connectors.md). Content alone never decides,
 * because a student may copy a file to get more input: the inode or the name must agree as well.
 */
import { basename, dirname, join } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import type { Offset } from "./file-offsets.ts";
import { type FoundFile, findFiles, matchesPattern } from "./find-files.ts";

/** Returns whether a file is a candidate for an offset, judging by anything but its content. */
export type MatchRule<T extends Offset = Offset> = (offset: T, found: FoundFile) => boolean;

/**
 * Gives each offset a different file that has its content. An earlier rule wins, and so does a longer offset, because
 * a short file may be a prefix of a long one.
 */
export async function matchFiles<T extends Offset>(
  offsets: readonly T[],
  files: readonly FoundFile[],
  rules: readonly MatchRule<T>[],
  hasContent: (offset: T, found: FoundFile) => Promise<boolean>,
): Promise<Map<T, FoundFile>> {
  const matches = new Map<T, FoundFile>();
  const free = new Set(files);
  const longestFirst = offsets.toSorted((a, b) => b.end - a.end);
  for (const [index, isCandidate] of rules.entries()) {
    for (const offset of longestFirst.filter((each) => !matches.has(each))) {
      for (const found of free) {
        if (found.size < offset.end || !isCandidate(offset, found)) continue;
        const wasTried = rules.slice(0, index).some((rule) => rule(offset, found));
        if (wasTried || !(await hasContent(offset, found))) continue;
        matches.set(offset, found);
        free.delete(found);
        break;
      }
    }
  }
  return matches;
}

/** Returns whether log rotation leads from one path to the other: app.log, app.log.1, app.log.2 or app.log-20270105. */
export function isRotation(from: string, to: string): boolean {
  if (to.startsWith(from)) return /^[._-]\d[\d._-]*$/.test(to.slice(from.length));
  const dot = from.lastIndexOf(".") + 1;
  return dot > 0 && to.startsWith(from.slice(0, dot)) && Number(to.slice(dot)) > Number(from.slice(dot));
}

/** Linux reuses an inode at once, so the creation time must agree too. Without one, only the content can tell. */
export function isSameFile({ inode, createdMs }: Offset, found: FoundFile): boolean {
  return inode === found.inode && createdMs === found.createdMs;
}

/** The rules for a running spout. */
export const followRules: readonly MatchRule[] = [
  // The file was kept or renamed. If it is newer than its disappearance, another file may be reusing the inode.
  (offset, found) =>
    isSameFile(offset, found) ||
    (offset.inode === found.inode && found.modifiedMs <= (offset.missingMs ?? found.modifiedMs)),
  // An editor has saved the file, or it was regenerated or restored.
  ({ path }, found) => path === found.path,
  // The topology was submitted from a copy of its folder.
  ({ path, missingMs }, found) => missingMs === undefined && basename(path) === basename(found.path),
  // The file was copied and truncated, or restored and rotated.
  ({ path }, found) => isRotation(path, found.path),
];

/** Returns whether the file may continue or replace the content of the offset. */
export function isRelated(offset: Offset, found: FoundFile): boolean {
  return followRules.some((rule) => rule(offset, found));
}

/** Returns whether the pattern matches neither the file's path nor the one that it was rotated from. */
export function isExcluded(pattern: string, { path, matchedPath }: Pick<Offset, "path" | "matchedPath">): boolean {
  const name = basename(path);
  // Older offsets have only the current path, so a suffix such as `.1` or `-old` is taken for a rotation.
  const stems = Array.from(name.matchAll(/(?<=.)[._-]/g), ({ index }) => join(dirname(path), name.slice(0, index)));
  return ![path, ...(matchedPath === undefined ? stems : [matchedPath])].some((each) => matchesPattern(pattern, each));
}

/** Finds the files to which the offsets' files were rotated outside the pattern. They must still be read to the end. */
export async function findOutside(
  fs: FileSystem,
  pattern: string,
  offsets: readonly Offset[],
  listed: readonly FoundFile[],
): Promise<Set<FoundFile>> {
  const sizes = new Map(listed.map(({ inode, size }) => [inode, size]));
  const left = offsets.filter((offset) => (sizes.get(offset.inode) ?? -1) < offset.end && !isExcluded(pattern, offset));
  const outside = new Set<FoundFile>();
  for (const [folder, own] of Map.groupBy(left, ({ path }) => dirname(path))) {
    // A file that is still listed was truncated, so its content can only be in a copy.
    const isSought = (found: FoundFile) =>
      own.some(({ inode, path }) => (sizes.has(inode) ? isRotation(path, found.path) : inode === found.inode));
    for (const found of await findFiles(fs, folder)) if (!sizes.has(found.inode) && isSought(found)) outside.add(found);
  }
  return outside;
}
