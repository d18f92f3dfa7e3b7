/**
 * Tells a file that a changed pattern excludes, which must not be read, from one that was rotated out of the pattern,
 * which must be finished.
 */
import { basename, dirname, join } from "../../platform/base/paths.ts";
import type { Offset } from "./file-offsets.ts";
import { matchesPattern } from "./find-files.ts";

/** Returns whether the pattern matches neither the file's path nor the one that it was rotated from. */
export function excludes(pattern: string, { path, matchedPath = path }: Pick<Offset, "path" | "matchedPath">): boolean {
  return !matchesPattern(pattern, matchedPath) && !matchesPattern(pattern, path);
}

/** Prepares a stored offset for a spout with this pattern. A file that is no longer excluded is sought again. */
export function applyPattern(pattern: string, stored: Offset): Offset {
  const offset = { ...stored, matchedPath: stored.matchedPath ?? inferMatchedPath(pattern, stored.path) };
  const isBack = offset.isExcluded === true && !excludes(pattern, offset);
  return isBack ? { ...offset, missingMs: undefined, isExcluded: undefined } : offset;
}

/** Older offsets have only the current path, so a suffix such as `.1` or `-old` is taken for a rotation. */
function inferMatchedPath(pattern: string, path: string): string {
  const name = basename(path);
  const stems = Array.from(name.matchAll(/(?<=.)[._-]/g), ({ index }) => join(dirname(path), name.slice(0, index)));
  return [path, ...stems.reverse()].find((each) => matchesPattern(pattern, each)) ?? path;
}
