/** The values of Storm's znodes: gzipped Thrift structs, and plain numbers for the versions of blobs. */

import { pluralize } from "../../platform/base/index.ts";
import { gzipThrift, type StructType } from "../../platform/wire/thrift/index.ts";
import { stateValueError } from "./state-errors.ts";

export function encodeValue<T>(type: StructType<T>, value: T): Uint8Array {
  return gzipThrift(type).encode(value);
}

/** Throws SL-STATE-VALUE. */
export function decodeValue<T>(type: StructType<T>, bytes: Uint8Array | null, path: string): T {
  try {
    return gzipThrift(type).decode(bytes ?? new Uint8Array());
  } catch (error) {
    throw stateValueError({
      what: { en: `znode ${path} does not contain a valid ${type.name}`, zh: `znode ${path} 的内容不是 ${type.name}` },
      cause: error,
    });
  }
}

/** The data of `blobstoremaxkeysequencenumber/<key>`: four bytes, big-endian. */
export function encodeVersion(version: number): Uint8Array {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(version);
  return bytes;
}

export function decodeVersion(bytes: Buffer | null, path: string): number {
  if (bytes?.length !== 4)
    throw stateValueError({
      what: {
        en: `${path} contains ${pluralize(bytes?.length ?? 0, "byte")} instead of a number`,
        zh: `${path} 的内容为 ${bytes?.length ?? 0} 个字节，不是数字`,
      },
    });
  return bytes.readInt32BE();
}
