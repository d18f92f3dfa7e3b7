/** Unpacks tar archives without the program `tar`, which not every Windows has. */
import { dirname, join } from "../platform/base/paths.ts";
import { readTar, type TarFile } from "../platform/base/tar.ts";
import type { FileSystem } from "../runtime/index.ts";

/** Writes the plain files of the archive below `folder`. Returns false, and writes nothing, for a damaged archive. */
export async function unpackTar(fs: FileSystem, archive: Uint8Array, folder: string): Promise<boolean> {
  const files = readTar(archive, true);
  if (files === null || !files.every(({ path }) => isSafePath(path))) return false;
  await writeTarFiles(fs, files, folder);
  return true;
}

/** Writes the files under `folder`. The caller must have checked each path with `isSafePath`. */
export async function writeTarFiles(fs: FileSystem, files: readonly TarFile[], folder: string): Promise<void> {
  for (const { path, isExecutable, bytes } of files) {
    await fs.makeDirectory(dirname(join(folder, path)));
    await fs.writeFile(join(folder, path), bytes, isExecutable ? 0o755 : 0o644);
  }
}

/** True for a path in an archive that stays inside the folder. */
export function isSafePath(path: string): boolean {
  return !/[\\:]/.test(path) && path.split("/").every((part) => part !== "" && part !== "." && part !== "..");
}
