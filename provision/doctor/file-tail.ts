/** Reads the end of a file, which may be large or missing. */
import type { Runtime } from "../../src/runtime/index.ts";

const tailBytesMax = 256 * 1024;

/** Null means that the file does not exist, or cannot be read. */
export async function readTail({ fs }: Runtime, path: string, bytesMax = tailBytesMax): Promise<string | null> {
  const size = (await fs.stat(path))?.size ?? null;
  if (size === null) return null;
  try {
    const file = await fs.open(path, "read");
    try {
      const bytes = Buffer.alloc(Math.min(size, bytesMax));
      const count = await file.read(bytes, Math.max(0, size - bytesMax));
      return bytes.subarray(0, count).toString("utf8");
    } finally {
      await file.close();
    }
  } catch {
    return null;
  }
}
