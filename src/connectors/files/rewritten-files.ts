/**
 * Handles files that were saved again instead of appended to. Many editors save by writing a new file and renaming it
 * over the old one, which gives the same lines a new inode. So does a copy of the project's folder.
 */
import { defineError } from "../../platform/base/index.ts";
import { basename } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import type { ErrorContext } from "../ongoing-error.ts";
import type { Offset } from "./file-offsets.ts";
import { type FoundFile, findRenamed } from "./find-files.ts";
import { reopenFile } from "./reopen-file.ts";

export type ReadPart = Pick<Offset, "position" | "mark">;

/** Finds an unread file with this path, or else with the same name in another folder. `read` is keyed by inode. */
export function findNamesake(
  found: readonly FoundFile[],
  path: string,
  read: ReadonlyMap<string, unknown>,
): FoundFile | undefined {
  const namesakes = found.filter((each) => !read.has(each.inode) && basename(each.path) === basename(path));
  return namesakes.find((each) => each.path === path) ?? namesakes[0];
}

/**
 * Returns true if `found`, which has the name of the file `oldInode`, begins with what was read from that file.
 * Reports it if `found` replaces those lines instead. A rotated file, which still exists, is neither.
 */
export async function continuesFile(
  fs: FileSystem,
  context: ErrorContext,
  found: FoundFile,
  oldInode: string,
  { path, position, mark }: ReadPart & { readonly path: string },
): Promise<boolean> {
  if (position === 0 || (await findRenamed(fs, found.path, oldInode)) !== undefined) return false;
  const file = await reopenFile(fs, { ...found, position, mark });
  await file?.close();
  if (file === null && path === found.path) reportRewrite(context, found, position);
  return file !== null;
}

/** Call it before a file is read again from its start. A file that has lost most of its size was only truncated. */
export function reportRewrite(context: ErrorContext, { path, size }: FoundFile, position: number): void {
  if (position > 0 && 2 * size >= position) context.reportError(rewrittenFileError(path));
}

const rewrittenFileError = defineError({
  code: "SL-FILE-REWRITTEN",
  canHeal: false,
  meaning: {
    en: "Lines that a spout had already read were changed, so it reads the file again from the start.",
    zh: "spout 已经读过的行被改动了，因此它会从头重新读取该文件。",
  },
  hint: {
    en: "Only append to a file while a topology reads it. To count just the new version, submit again with --replace --fresh.",
    zh: "topology 读取文件期间，请只向文件末尾追加内容。如果只想统计新的版本，请用 --replace --fresh 重新提交。",
  },
  describe: (path: string) => ({
    what: {
      en: `${path} was rewritten and is read again from the start, so lines that are in both versions count twice`,
      zh: `${path} 被改写，将从头重新读取，两个版本中都有的行会被统计两次`,
    },
    why: { en: "the part that had already been read has changed", zh: "已经读过的部分发生了变化" },
  }),
});
