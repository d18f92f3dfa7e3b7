/**
 * Compresses files into a zip archive. fflate does the DEFLATE, because it gives the same bytes on every machine and in
 * a browser. Only this file imports fflate, and it is loaded only when needed.
 */
import { deflateSync, Zip, ZipPassThrough } from "fflate";
import type { TarContent } from "./tar.ts";
import { encodeZip, type PackedFile, packFile } from "./zip-archive.ts";

/** Formats that are already compressed, and are therefore stored as they are. */
const packed = /\.(br|bz2|conda|gz|jar|zip|zst|png|jpe?g|webp|mp[34]|node|wasm)$/;
/** Larger files, such as dictionaries, get the quickest compression. */
const largeBytes = 1024 * 1024;

/** Compresses `files`, keyed by path, in order. The output is deterministic. */
export function zip(files: ReadonlyMap<string, Uint8Array>): Uint8Array<ArrayBuffer> {
  return encodeZip(new Map([...files].map(([path, content]) => [path, compress(path, content)])));
}

/** Yields an uncompressed archive of less than 4 GB, and holds only one chunk at a time in memory. */
export async function* writeZip(
  files: Iterable<{ readonly path: string; readonly content: TarContent }>,
): AsyncGenerator<Uint8Array> {
  const ready: Uint8Array[] = [];
  // fflate calls back synchronously from `push` and `end`.
  const archive = new Zip((error, chunk) => {
    if (error !== null) throw error;
    ready.push(chunk);
  });
  for (const { path, content } of files) {
    const entry = new ZipPassThrough(path);
    archive.add(entry);
    for await (const chunk of content.bytes()) {
      entry.push(chunk);
      yield* ready.splice(0);
    }
    entry.push(new Uint8Array(), true);
  }
  archive.end();
  yield* ready;
}

function compress(path: string, content: Uint8Array): PackedFile {
  if (packed.test(path)) return packFile(content);
  return packFile(content, deflateSync(content, { level: content.length > largeBytes ? 1 : 6 }));
}
