/**
 * Storm keeps structs in znodes and blobs as compressed Thrift: Storm 2 with gzip, Storm 3 with zstd.
 * Both are read, and gzip is written, which both Storms read.
 * The unpacked size is bounded, since a few compressed bytes can become gigabytes.
 */
import { gunzipSync, gzipSync, zstdDecompressSync } from "node:zlib";
import { getErrorMessage } from "../../base/index.ts";
import { thriftBytesError } from "./errors.ts";
import type { StructType } from "./struct.ts";

export interface CompressedCodec<V> {
  /** Throws `SL-THRIFT-VALUE`. */
  encode(value: V): Uint8Array<ArrayBuffer>;
  /** Throws `SL-THRIFT-BYTES`. */
  decode(bytes: Uint8Array): V;
}

/** Returns a codec for a compressed struct, as in `gzipThrift(StormBase).encode(base)`. */
export function gzipThrift<V>(struct: StructType<V>, inflatedBytesMax = defaultInflatedBytesMax): CompressedCodec<V> {
  return {
    encode: (value) => gzipSync(struct.encode(value)),
    decode: (bytes) => struct.decode(decompress(struct.name, bytes, inflatedBytesMax)),
  };
}

/** Sixteen times ZooKeeper's znode size limit, which is enough for an assignment of 100,000 executors. */
const defaultInflatedBytesMax = 16 * 1024 * 1024;

/** Detects gzip or zstd by its magic number, or returns null. Source: RFC 1952 and RFC 8878. */
export function detectCompression(bytes: Uint8Array): "gzip" | "zstd" | null {
  const start = Buffer.from(bytes.subarray(0, 4)).toString("hex");
  if (start === "28b52ffd") return "zstd";
  return start.startsWith("1f8b") ? "gzip" : null;
}

/** Throws `SL-THRIFT-BYTES` for invalid data. `name` describes the expected content in that error. */
export function decompress(name: string, bytes: Uint8Array, maxOutputLength: number): Buffer {
  try {
    return (detectCompression(bytes) === "zstd" ? zstdDecompressSync : gunzipSync)(bytes, { maxOutputLength });
  } catch (error) {
    throw thriftBytesError(name, `no gzip or zstd of at most ${maxOutputLength} bytes (${getErrorMessage(error)})`);
  }
}
