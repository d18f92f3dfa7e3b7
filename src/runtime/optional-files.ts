/** Reads files and folders that may be missing, or removed concurrently. Any other error is thrown. */
import { decodeText } from "../platform/base/index.ts";
import { type FileSystem, FsError } from "./runtime.ts";

/** Returns no names when the folder is missing. */
export function listFolderIfExists(fs: FileSystem, folder: string): Promise<string[]> {
  return fs.list(folder).catch((error: unknown) => ignoreMissing(error, []));
}

/** Returns null when the file is missing. */
export async function readBytesIfExists(fs: FileSystem, path: string): Promise<Buffer | null> {
  const bytes = await fs.readFile(path).catch((error: unknown) => ignoreMissing(error, null));
  return bytes === null ? null : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Reads UTF-8, as storm-lab itself writes it. Returns null when the file is missing. */
export async function readTextIfExists(fs: FileSystem, path: string): Promise<string | null> {
  return (await readBytesIfExists(fs, path))?.toString("utf8") ?? null;
}

/** Reads a file that a user writes or saves. Returns null when it is missing. Throws SL-TEXT-ENCODING. */
export async function readUserTextIfExists(fs: FileSystem, path: string): Promise<string | null> {
  const bytes = await readBytesIfExists(fs, path);
  return bytes === null ? null : decodeText(bytes, path);
}

/**
 * Returns `nothing` if the error means that the file does not exist, and throws any other error.
 *
 * @example
 * const handle = await fs.open(path, "read").catch((error: unknown) => ignoreMissing(error, null));
 */
export function ignoreMissing<T>(error: unknown, nothing: T): T {
  if (error instanceof FsError && (error.code === "ENOENT" || error.code === "ENOTDIR")) return nothing;
  throw error;
}

/**
 * Returns `nothing` if the system denies access, and throws any other error. Use it when searching a home folder or a
 * drive, which always contains some inaccessible folders.
 */
export function ignoreDenied<T>(error: unknown, nothing: T): T {
  if (error instanceof FsError && (error.code === "EACCES" || error.code === "EPERM")) return nothing;
  throw error;
}
