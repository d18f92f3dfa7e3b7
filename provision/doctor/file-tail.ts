/** Reads the end of a file, which may be large or missing. */
import { ignoreMissing, type Runtime } from "../../src/runtime/index.ts";

const tailBytesMax = 256 * 1024;

/** Returns at most the last `bytesMax` bytes of a file, or null if the file does not exist. */
export async function readTail({ fs }: Runtime, path: string, bytesMax = tailBytesMax): Promise<string | null> {
  if ((await fs.stat(path))?.kind !== "file") return null;
  const file = await fs.open(path, "read").catch((error: unknown) => ignoreMissing(error, null));
  if (file === null) return null;
  try {
    const size = await file.size();
    const bytes = Buffer.alloc(Math.min(size, bytesMax));
    const count = await file.read(bytes, Math.max(0, size - bytesMax));
    return bytes.subarray(0, count).toString("utf8");
  } finally {
    await file.close();
  }
}
