/** A blob's key becomes the name of a file and of a znode, so some characters are not allowed. */
import { AuthorizationException } from "../../../platform/wire/thrift/index.ts";

/** Returns the id of the topology that the blob belongs to, or null. */
export function findBlobTopologyId(key: string): string | null {
  return /^(.+)-storm(?:jar\.jar|code\.ser|conf\.ser)$/.exec(key)?.[1] ?? null;
}

/** Storm allows letters, digits, spaces, `.`, `_` and `-`. Here the letters may be of any language. */
export function isBlobKey(key: string): boolean {
  const legal = /^[\p{L}\p{M}\p{N}_ \t.-]+$/u.test(key) && key !== "." && key !== "..";
  return legal && Buffer.byteLength(key) <= keyBytesMax;
}

/** A file name is limited to 255 bytes, including the `data_` prefix. */
const keyBytesMax = 240;

/** Throws AuthorizationException, because every call of the blob store declares it. */
export function checkBlobKey(key: string): void {
  if (isBlobKey(key)) return;
  throw AuthorizationException.error({
    msg:
      `"${key.slice(0, keyBytesMax)}" does not appear to be a valid blob key: use only letters, digits, spaces, ".", ` +
      `"_" and "-", up to ${keyBytesMax} bytes`,
  });
}
