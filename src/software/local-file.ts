/** Streams files of any size in chunks. */
import { createHash } from "node:crypto";
import { must } from "../platform/base/index.ts";
import { FsError, type Runtime } from "../runtime/index.ts";

const chunkBytes = 1 << 20;

/** Returns the bytes from `start` to `end`. Throws when the file has become shorter. */
export async function* readFrom({ fs }: Runtime, path: string, start: number, end: number): AsyncGenerator<Uint8Array> {
  const handle = await fs.open(path, "read");
  try {
    for (let position = start; position < end; ) {
      const chunk = Buffer.alloc(Math.min(chunkBytes, end - position));
      const count = await handle.read(chunk, position);
      if (count === 0) throw new FsError("EIO", path, `${path} became shorter while it was read`);
      yield chunk.subarray(0, count);
      position += count;
    }
  } finally {
    await handle.close();
  }
}

/** Returns the checksum in hexadecimal. */
export async function computeChecksum(runtime: Runtime, path: string, algorithm = "sha256"): Promise<string> {
  const hash = createHash(algorithm);
  const { size } = must(await runtime.fs.stat(path), path);
  for await (const bytes of readFrom(runtime, path, 0, size)) hash.update(bytes);
  return hash.digest("hex");
}

/** Writes chunks to a new file with the permission bits `mode`. If `isDurable`, the file is synced to disk. */
export async function writeChunks(
  { fs }: Runtime,
  path: string,
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  { mode = 0o644, isDurable = false } = {},
): Promise<void> {
  await fs.writeFile(path, new Uint8Array(), mode);
  const handle = await fs.open(path, "append");
  try {
    for await (const chunk of chunks) await handle.write(chunk, 0);
    if (isDurable) await handle.sync();
  } finally {
    await handle.close();
  }
}
