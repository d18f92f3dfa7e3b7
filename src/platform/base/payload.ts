/** Holds the bytes of a record or a line until their encoding is known. */

/** Bytes in a lossless form: a string if they are valid UTF-8, which is the common and fast case. */
export type Payload = string | Uint8Array;

export function readPayload(bytes: Buffer, from: number, to: number): Payload {
  // An undefined encoding selects Node's fastest UTF-8 path.
  const text = bytes.toString(undefined, from, to);
  if (!text.includes("\uFFFD")) return text;
  const own = Buffer.from(bytes.subarray(from, to));
  return own.equals(Buffer.from(text)) ? text : own;
}

export function toBytes(payload: Payload): Buffer {
  return Buffer.from(payload);
}

/** Returns a string unchanged, and formats bytes as hexadecimal, such as `0x00ff`. */
export function formatPayload(payload: Payload | null): string | null {
  return payload === null || typeof payload === "string" ? payload : `0x${toBytes(payload).toString("hex")}`;
}
