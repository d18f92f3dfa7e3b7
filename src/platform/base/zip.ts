/** Writes zip archives, and offers the parts that read them. Only this file knows fflate, and it is loaded only when needed. */
import { type Zippable, zipSync } from "fflate";

export { Unzip, UnzipInflate, UnzipPassThrough, unzipSync } from "fflate";

/** The oldest date that the format allows. A fixed date gives the same bytes for the same files. */
const everyTime = new Date(1980, 0, 1);
const unix = 3;
const plainFile = 0o100644 << 16;
/** Compressing these again would only cost time. */
const packed = /\.(br|gz|zip|zst|png|jpe?g|webp|mp[34]|node|wasm)$/;
/** Larger files, such as dictionaries, get the quickest compression. */
const largeBytes = 1024 * 1024;

/** `files`: by path, in this order. */
export function zip(files: ReadonlyMap<string, Uint8Array>): Uint8Array<ArrayBuffer> {
  const entries: Zippable = Object.create(null) as Zippable;
  for (const [path, bytes] of files)
    entries[path] = [bytes, { level: packed.test(path) ? 0 : bytes.length > largeBytes ? 1 : 6 }];
  return zipSync(entries, { mtime: everyTime, os: unix, attrs: plainFile }) as Uint8Array<ArrayBuffer>;
}
