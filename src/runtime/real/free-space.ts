/** Reads the free space of a disk. */
import { statfs } from "node:fs/promises";

/** Returns the bytes that this user can write on the folder's disk: 0 if no inodes are left, and null if unknown. */
export function readFreeBytes(folder: string): Promise<number | null> {
  return statfs(folder).then(
    ({ bavail, bsize, files, ffree }) => (files > 0 && ffree === 0 ? 0 : bavail * bsize),
    () => null,
  );
}
