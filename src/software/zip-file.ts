/** Reads parts of a zip archive that is too large for the memory. */
import { buffer } from "node:stream/consumers";
import { must } from "../platform/base/index.ts";
import type { ZipEntry } from "../platform/base/zip-archive.ts";
import { FsError, type Runtime } from "../runtime/index.ts";
import { readFrom } from "./local-file.ts";

export interface ZipFile {
  /** Yields the bytes in this range, stopping at the end of the file. */
  read(from: number, to: number): AsyncGenerator<Uint8Array>;
  /** Throws an Error if the file is not a complete zip archive. */
  listEntries(): Promise<ZipEntry[]>;
}

/** Returns a reader that needs no closing, because it keeps no file open. Throws FsError. */
export async function openZipFile(runtime: Runtime, path: string): Promise<ZipFile> {
  const size = (await runtime.fs.stat(path))?.size;
  if (size === undefined) throw new FsError("ENOENT", path, `${path} does not exist`);
  const read = (from: number, to: number) => readFrom(runtime, path, Math.max(0, from), Math.min(size, to));
  const listEntries = async () => {
    const { locateZipDirectory, parseZipDirectory, zipTailBytes } = await import("../platform/base/zip-archive.ts");
    const tail = await buffer(read(size - zipTailBytes, size));
    const { from, to, shift } = must(locateZipDirectory(tail, size)?.[0], `the directory of ${path}`);
    return must(parseZipDirectory(await buffer(read(from, to)), shift), `the files of ${path}`);
  };
  return { read, listEntries };
}
