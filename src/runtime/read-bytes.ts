/** Reads a range of an open file. */
import type { FileHandle } from "./runtime.ts";

/** Returns fewer than `count` bytes if the file ends sooner. */
export async function readBytes(file: FileHandle, from: number, count: number): Promise<Buffer> {
  const bytes = Buffer.alloc(Math.max(0, count));
  return bytes.subarray(0, await file.read(bytes, from));
}
