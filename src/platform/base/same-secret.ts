/** Compares secrets in constant time. */
import { timingSafeEqual } from "node:crypto";

/**
 * Returns whether a peer has sent the expected token, password or digest. The timing does not reveal how much of it
 * matched. Both values must be strings, or both bytes. Their lengths may differ.
 */
export function isSameSecret<T extends string | Uint8Array>(received: T, expected: T): boolean {
  const a = toBytes(received);
  const b = toBytes(expected);
  const isSameLength = a.length === b.length;
  // timingSafeEqual throws for different lengths, and an early return would show the secret's length.
  return timingSafeEqual(isSameLength ? a : b, b) && isSameLength;
}

/** Avoids UTF-8, which would encode all lone surrogates as the same bytes. */
function toBytes(secret: string | Uint8Array): Uint8Array {
  return typeof secret === "string" ? Buffer.from(secret, "utf16le") : secret;
}
