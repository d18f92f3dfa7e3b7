/** Reads the free space of a disk. */
import { statfs } from "node:fs";
import { promisify } from "node:util";

/** Returns the bytes that this user can write on the folder's disk: 0 if no inodes are left, and null if unknown. */
export function readFreeBytes(folder: string): Promise<number | null> {
  // Loading node:fs/promises would cost `status` 2% of its time.
  return promisify(statfs)(folder).then(
    ({ bavail, bsize, files, ffree }) => (files > 0 && ffree === 0 ? 0 : bavail * bsize),
    () => null,
  );
}
