/** Compares secrets in constant time. */
import { timingSafeEqual } from "node:crypto";

/**
 * Returns whether a peer has sent the expected token, password or digest. The time does not show how much of it
 * was right. Both values must be strings, or both bytes. Their lengths may differ.
 */
export function isSameSecret<T extends string | Uint8Array>(received: T, expected: T): boolean {
  const a = toBytes(received);
  const b = toBytes(expected);
  const isSameLength = a.length === b.length;
  // timingSafeEqual throws for different lengths, and an early return would show the secret's length.
  return timingSafeEqual(isSameLength ? a : b, b) && isSameLength;
}

/** UTF-8 would give all lone surrogates the same bytes. */
function toBytes(secret: string | Uint8Array): Uint8Array {
  return typeof secret === "string" ? Buffer.from(secret, "utf16le") : secret;
}
