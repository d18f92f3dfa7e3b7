/**
 * Compresses files into a zip archive. fflate does the DEFLATE, because it gives the same bytes on every machine and in
 * a browser. Only this file imports fflate, and it is loaded only when needed.
 */
import { deflateSync } from "fflate";
import { encodeZip, type PackedFile, packFile } from "./zip-archive.ts";

/** Formats that are already compressed, and are therefore stored as they are. */
const packed = /\.(br|bz2|conda|gz|zip|zst|png|jpe?g|webp|mp[34]|node|wasm)$/;
/** Larger files, such as dictionaries, get the quickest compression. */
const largeBytes = 1024 * 1024;

/** Compresses `files`, keyed by path, in order. The output is deterministic. */
export function zip(files: ReadonlyMap<string, Uint8Array>): Uint8Array<ArrayBuffer> {
  return encodeZip(new Map([...files].map(([path, content]) => [path, compress(path, content)])));
}

function compress(path: string, content: Uint8Array): PackedFile {
  if (packed.test(path)) return packFile(content);
  return packFile(content, deflateSync(content, { level: content.length > largeBytes ? 1 : 6 }));
}
