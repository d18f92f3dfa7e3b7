/** Opens a file again that a spout has read before. */
import { dirname } from "../../platform/base/paths.ts";
import type { FileHandle, FileSystem } from "../../runtime/index.ts";
import type { Offset } from "./file-offsets.ts";
import { findFiles, inspectFile } from "./find-files.ts";
import type { MatchRule } from "./match-files.ts";
import { hasMark } from "./read-part.ts";

/**
 * Finds a file in the offset's folder that has its mark and satisfies one of `rules`, and returns the result of `read`.
 * Returns null if there is none. By default, the file may only have been renamed.
 */
export async function reopenFile<T>(
  fs: FileSystem,
  offset: Offset,
  read: (file: FileHandle) => Promise<T>,
  rules: readonly MatchRule[] = [({ inode }, found) => inode === found.inode],
): Promise<T | null> {
  const readIfMarked = async (file: FileHandle) => ((await hasMark(file, offset)) ? read(file) : null);
  let result = await inspectFile(fs, offset, readIfMarked);
  const others = result === null ? await findFiles(fs, dirname(offset.path)) : [];
  for (const found of rules.flatMap((rule) => others.filter((each) => rule(offset, each))))
    result ??= await inspectFile(fs, found, readIfMarked);
  return result;
}
