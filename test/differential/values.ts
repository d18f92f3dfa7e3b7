/**
 * Writes the values of tuples as JSON, so that both sides read the same value. storm/Json.java is the counterpart.
 * A whole number is a `Long` in Java, any other a `Double`, and an object a `Map`.
 */

export type EncodedValue =
  | null
  | boolean
  | number
  | string
  | readonly EncodedValue[]
  /** A `bigint`, in decimal digits. */
  | { readonly long: string }
  /** NaN, Infinity or -Infinity. */
  | { readonly double: string }
  | { readonly set: readonly EncodedValue[] }
  /** A `Map`. */
  | { readonly map: ReadonlyArray<readonly [EncodedValue, EncodedValue]> }
  /** A plain object. It comes back as `map`, since Java has only one type for both. */
  | { readonly object: ReadonlyArray<readonly [string, EncodedValue]> };

export function decodeValue(value: EncodedValue): unknown {
  if (value === null || typeof value !== "object") return value;
  if ("long" in value) return BigInt(value.long);
  if ("double" in value) return Number(value.double);
  if ("set" in value) return new Set(value.set.map(decodeValue));
  if ("object" in value) return Object.fromEntries(value.object.map(([key, item]) => [key, decodeValue(item)]));
  if (Array.isArray(value)) return value.map(decodeValue);
  const { map } = value as { map: ReadonlyArray<readonly [EncodedValue, EncodedValue]> };
  return new Map(map.map(([key, item]) => [decodeValue(key), decodeValue(item)]));
}

/** Encodes a value, preserving the order of sets and maps. `formatValue` normalizes that order. */
export function encodeValue(value: unknown): EncodedValue {
  if (typeof value === "bigint") return Number.isSafeInteger(Number(value)) ? Number(value) : { long: String(value) };
  if (typeof value === "number") return Number.isFinite(value) ? value : { double: String(value) };
  if (value === undefined) throw new TypeError("undefined is no value of a tuple");
  if (value === null || typeof value !== "object") return value as EncodedValue;
  if (Array.isArray(value)) return value.map(encodeValue);
  if (value instanceof Set) return { set: [...value].map(encodeValue) };
  const entries: Array<[unknown, unknown]> = value instanceof Map ? [...value] : Object.entries(value);
  return { map: entries.map(([key, item]) => [encodeValue(key), encodeValue(item)]) };
}

/**
 * Formats a value so that values which are equal in Java get the same text. It avoids storm-lab's own equality code,
 * because that code is under test.
 */
export function formatValue(value: EncodedValue): string {
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  if ("long" in value) return value.long;
  if ("double" in value) return value.double;
  if ("set" in value) return `set(${value.set.map(formatValue).sort().join(", ")})`;
  if (Array.isArray(value)) return `[${value.map(formatValue).join(", ")}]`;
  const entries = Object.values(value)[0] as ReadonlyArray<readonly [EncodedValue, EncodedValue]>;
  const formatted = entries.map(([key, item]) => `${formatValue(key)}: ${formatValue(item)}`);
  return `{${formatted.sort().join(", ")}}`;
}
