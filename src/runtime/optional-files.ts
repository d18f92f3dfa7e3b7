/** Reads files and folders that may be missing, or removed at this moment. */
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

/** Returns null when the file is missing. */
export async function readTextIfExists(fs: FileSystem, path: string): Promise<string | null> {
  return (await readBytesIfExists(fs, path))?.toString("utf8") ?? null;
}

function ignoreMissing<T>(error: unknown, nothing: T): T {
  if (error instanceof FsError && (error.code === "ENOENT" || error.code === "ENOTDIR")) return nothing;
  throw error;
}
