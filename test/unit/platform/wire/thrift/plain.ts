/**
 * Converts values of Thrift to JSON: maps become lists of pairs, bytes become base64, and values that JSON does
 * not have become texts.
 */

export function toPlain(value: unknown): unknown {
  if (typeof value === "bigint" || Object.is(value, -0)) return Object.is(value, -0) ? "-0" : String(value);
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) return Buffer.from(value).toString("base64");
  if (value instanceof Map || value instanceof Set || Array.isArray(value)) return [...value].map(toPlain);
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, toPlain(item)]));
}
