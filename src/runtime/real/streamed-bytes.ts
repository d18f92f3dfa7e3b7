/**
 * Frees the buffers of a large transfer early. They hardly fill V8's heap, so it would let them pile up, and then
 * collect the whole heap. Collecting only the young generation is cheaper.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { isMainThread } from "node:worker_threads";

const chunkBytesMin = 256 * 1024;
const bytesPerCollection = 1024 * 1024;

const counted = new WeakSet<ArrayBufferLike>();
let bytes = 0;
let collect = globalThis.gc;

/** Call it for each chunk that is read from a file or written to one. Small and reused buffers do not count. */
export function countStreamedBytes({ buffer, length }: Uint8Array): void {
  if (length < chunkBytesMin || !isMainThread || counted.has(buffer)) return;
  counted.add(buffer);
  bytes += length;
  if (bytes < bytesPerCollection) return;
  bytes = 0;
  if (collect === undefined) {
    setFlagsFromString("--expose-gc");
    collect = runInNewContext("globalThis.gc") as NodeJS.GCFunction | undefined;
    // Cached bytecode is valid again once the flag is reset.
    setFlagsFromString("--no-expose-gc");
  }
  collect?.({ type: "minor" });
}
