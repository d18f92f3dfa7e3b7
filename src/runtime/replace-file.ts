/** Replaces files safely: after a power failure, a file is either the old one or the new one. */

import { dirname } from "../platform/base/paths.ts";
import { type FileSystem, FsError } from "./runtime.ts";

/** The suffix of the temporary file. A leftover temporary file is overwritten by the next replacement. */
const replacementSuffix = ".new";

/**
 * Replaces or creates a file atomically and durably. The folder must already exist durably. Concurrent writers of the
 * same file must use different suffixes.
 */
export async function replaceFile(
  fs: FileSystem,
  path: string,
  bytes: Uint8Array,
  suffix = replacementSuffix,
): Promise<void> {
  const replacement = path + suffix;
  const handle = await fs.open(replacement, "create");
  try {
    await handle.write(bytes, 0);
    await handle.sync();
  } finally {
    await handle.close();
  }
  await fs.rename(replacement, path);
  await fs.syncDirectory(dirname(path));
}

/** Like `replaceFile`, but no other user can open the new file at any moment. */
export async function replacePrivateFile(fs: FileSystem, path: string, bytes: Uint8Array): Promise<void> {
  await fs.remove(path + replacementSuffix);
  await fs.writeFile(path + replacementSuffix, new Uint8Array(), 0o600);
  await replaceFile(fs, path, bytes);
}

/** Creates a folder and its parents durably. Ancestors are synced upwards, until one is not readable by this user. */
export async function makeDurableDirectory(fs: FileSystem, path: string): Promise<void> {
  await fs.makeDirectory(path);
  for (let folder = dirname(path); ; folder = dirname(folder)) {
    const isSynced = await fs.syncDirectory(folder).then(() => true, ignoreForbidden);
    if (!isSynced || folder === dirname(folder)) return;
  }
}

/**
 * Returns false for a permission error, and rethrows other errors. An unreadable folder was not created by this
 * process, so it needs no sync.
 */
function ignoreForbidden(error: unknown): false {
  if (error instanceof FsError && ["EACCES", "EPERM"].includes(error.code)) return false;
  throw error;
}
