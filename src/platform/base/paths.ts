/**
 * Replacements for `node:path` that use forward slashes on every system, as in `D:/labs/words`. Windows accepts them,
 * zoo.cfg preserves them, and code can split and compare paths at `/`. docs/design/code.md says why.
 */
import path from "node:path";
import { isWindows } from "./shell.ts";

/** The character between the folders of PATH, and of a Java class path. */
export const delimiter: string = path.delimiter;

/** Normalizes a Windows path: its slashes, and the drive letter's case, which varies between terminals. */
export function toSlashes(native: string): string {
  return isWindows ? native.replaceAll("\\", "/").replace(/^[a-z]:/, (drive) => drive.toUpperCase()) : native;
}

export function join(...parts: string[]): string {
  return toSlashes(path.join(...parts));
}

/** Like `path.resolve`, but adds no Windows drive to a path starting with `/`, which may be remote or simulated. */
export function resolve(...parts: string[]): string {
  const hasNoDrive = /^\/(?!\/)/.test(parts.findLast((part) => path.isAbsolute(part)) ?? "");
  return hasNoDrive ? path.posix.resolve(...parts.map(toSlashes)) : toSlashes(path.resolve(...parts));
}

export function relative(from: string, to: string): string {
  return toSlashes(path.relative(from, to));
}

export function dirname(file: string): string {
  return toSlashes(path.dirname(file));
}

export const { basename, extname, isAbsolute } = path;

/** Returns `/`, `C:/` or `//server/share/`, and nothing for a relative path. */
export function getRoot(file: string): string {
  return toSlashes(path.parse(file).root);
}
