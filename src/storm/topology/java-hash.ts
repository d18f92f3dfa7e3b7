/**
 * Computes Java's hash codes. Storm's fields grouping is `floorMod(Arrays.deepHashCode(values), tasks)`, and a key must
 * go to the same task index as in Storm. A JavaScript number is hashed as the type that Storm's multilang adapter
 * converts it to: a Long if it is a whole number within ±2^53 (−0 is 0, as in JSON), else a Double.
 */

/** Returns the index of the task for these key values. `taskCount` is at least 1. */
export function chooseFieldsTask(values: readonly unknown[], indexes: readonly number[], taskCount: number): number {
  let hash = 1;
  for (let i = 0; i < indexes.length; i++) {
    const value = values[indexes[i] as number];
    hash = (Math.imul(31, hash) + (typeof value === "string" ? hashString(value) : javaHashCode(value))) | 0;
  }
  // A power of two needs no division.
  if ((taskCount & (taskCount - 1)) === 0) return hash & (taskCount - 1);
  // The remainder of a negative hash may be −0, which is not an index.
  const remainder = (hash % taskCount) | 0;
  return remainder < 0 ? remainder + taskCount : remainder;
}

/** Returns `Object.hashCode` of the Java value. A list is hashed like `Arrays.deepHashCode`. */
export function javaHashCode(value: unknown): number {
  switch (typeof value) {
    case "string":
      return hashString(value);
    case "number":
      return hashNumber(value);
    case "boolean":
      return value ? 1231 : 1237;
    case "bigint":
      return hashLong(value);
    case "object":
      return hashObject(value);
    default:
      return 0;
  }
}

/** Java's `String.hashCode`: 31·h + UTF-16 unit. */
export function hashString(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(31, hash) + text.charCodeAt(i)) | 0;
  return hash;
}

const doubleView = new DataView(new ArrayBuffer(8));

function hashNumber(value: number): number {
  if (value === (value | 0)) return value >= 0 ? value | 0 : ~value;
  if (Number.isSafeInteger(value)) return hashLong(BigInt(value));
  doubleView.setFloat64(0, value);
  if (Number.isNaN(value)) doubleView.setBigInt64(0, 0x7ff8000000000000n);
  return doubleView.getInt32(0) ^ doubleView.getInt32(4);
}

/** Java's `Long.hashCode`. A value beyond 64 bits is hashed like a `BigInteger`. */
function hashLong(value: bigint): number {
  if (BigInt.asIntN(64, value) !== value) return hashBigInteger(value);
  const bits = BigInt.asUintN(64, value);
  return Number(BigInt.asIntN(32, bits ^ (bits >> 32n)));
}

function hashBigInteger(value: bigint): number {
  const magnitude = value < 0n ? -value : value;
  const limbCount = Math.ceil(magnitude.toString(16).length / 8);
  let hash = 0;
  for (let limb = limbCount - 1; limb >= 0; limb--) {
    hash = (Math.imul(31, hash) + Number(BigInt.asIntN(32, magnitude >> BigInt(limb * 32)))) | 0;
  }
  return value < 0n ? -hash | 0 : hash;
}

function hashObject(value: object | null): number {
  if (value === null) return 0;
  if (value instanceof Uint8Array) return foldBytes(value);
  if (value instanceof Date) return hashNumber(value.getTime());
  if (Array.isArray(value)) return foldList(value);
  if (value instanceof Set) return foldSum(value, javaHashCode);
  if (value instanceof Map) return foldSum(value, ([key, item]) => javaHashCode(key) ^ javaHashCode(item));
  return foldSum(Object.entries(value), ([key, item]) => hashString(key) ^ javaHashCode(item));
}

function foldList(list: readonly unknown[]): number {
  let hash = 1;
  for (const item of list) hash = (Math.imul(31, hash) + javaHashCode(item)) | 0;
  return hash;
}

/** Java's `Arrays.hashCode(byte[])`. Bytes are signed in Java. */
function foldBytes(bytes: Uint8Array): number {
  let hash = 1;
  for (const byte of bytes) hash = (Math.imul(31, hash) + ((byte << 24) >> 24)) | 0;
  return hash;
}

function foldSum<T>(items: Iterable<T>, getHash: (item: T) => number): number {
  let hash = 0;
  for (const item of items) hash = (hash + getHash(item)) | 0;
  return hash;
}
