/** Opens a file again that a spout has read before. */
import type { FileHandle, FileSystem } from "../../runtime/index.ts";
import type { Offset } from "./file-offsets.ts";
import { findRenamed, openFound } from "./find-files.ts";
import { markAt } from "./lines.ts";

/**
 * Finds the file by its inode, also after a rename within its folder.
 * Returns null if it is gone, or if the bytes before `position` no longer match `mark`. The caller closes the handle.
 */
export async function reopenFile(
  fs: FileSystem,
  { path, inode, position, mark }: Pick<Offset, "path" | "position" | "mark"> & { readonly inode: string },
): Promise<FileHandle | null> {
  const openRenamed = async () => {
    const found = await findRenamed(fs, path, inode);
    return found === undefined ? null : openFound(fs, found);
  };
  const handle = (await openFound(fs, { path, inode })) ?? (await openRenamed());
  if (handle === null) return null;
  let isUnchanged = false;
  try {
    isUnchanged = (await markAt(handle, position)) === mark;
    return isUnchanged ? handle : null;
  } finally {
    if (!isUnchanged) await handle.close();
  }
}
