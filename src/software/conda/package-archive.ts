/**
 * Opens a conda package without any other program. Source: "Conda package specification". A `.conda` file is an
 * uncompressed zip whose member `pkg-*` is a tar in Zstandard. An older package is a `.tar.bz2`, and a packed
 * set a `.tar.gz`.
 */

import { pipeline } from "node:stream";
import { buffer } from "node:stream/consumers";
import { createGunzip, createZstdDecompress } from "node:zlib";
import createBzip2Decompress from "unbzip2-stream";
import { must } from "../../platform/base/index.ts";
import { skipZipHeader, zipHeaderBytesMax } from "../../platform/base/zip-archive.ts";
import type { Runtime } from "../../runtime/index.ts";
import { openZipFile } from "../zip-file.ts";

const chunkBytes = 1 << 20;

/** Yields the tar archive with the package's files, in pieces. Throws an Error for a damaged package. */
export async function* decompressPackage(runtime: Runtime, path: string): AsyncGenerator<Uint8Array> {
  const { read, listEntries } = await openZipFile(runtime, path);
  if (path.endsWith(".tar.bz2")) return yield* decompressBzip2(read(0, Number.POSITIVE_INFINITY));
  // An error of either stream also ends the iteration, so the callbacks have nothing to do.
  if (path.endsWith(".tar.gz"))
    return yield* pipeline(read(0, Number.POSITIVE_INFINITY), createGunzip({ chunkSize: chunkBytes }), () => {});
  const member = (await listEntries()).find(({ name }) => name.startsWith("pkg-"));
  const { offset, packedSize } = must(member, `the files of ${path}`);
  const head = await buffer(read(offset, offset + zipHeaderBytesMax));
  const start = offset + head.length - skipZipHeader(head, 0).length;
  yield* pipeline(read(start, start + packedSize), createZstdDecompress({ chunkSize: chunkBytes }), () => {});
}

/** Adapts the library's legacy stream, which is not iterable, and which emits and throws synchronously in `write`. */
async function* decompressBzip2(input: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const output: Uint8Array[] = [];
  const stream = createBzip2Decompress().on("data", (bytes: Uint8Array) => output.push(bytes));
  for await (const bytes of input) {
    stream.write(bytes);
    yield* output.splice(0);
  }
  stream.end();
  yield* output;
}
