/** In Thrift's binary protocol, a byte before each value names its type (TType). */

export const wireType = {
  stop: 0,
  bool: 2,
  byte: 3,
  double: 4,
  i16: 6,
  i32: 8,
  i64: 10,
  string: 11,
  struct: 12,
  map: 13,
  set: 14,
  list: 15,
} as const;

export type WireType = (typeof wireType)[keyof typeof wireType];

const bytesByType: readonly number[] = [0, 0, 1, 1, 8, 0, 2, 0, 4, 0, 8, 0, 0, 0, 0, 0];
const leastBytesByType: readonly number[] = [0, 0, 1, 1, 8, 0, 2, 0, 4, 0, 8, 4, 1, 6, 5, 5];

/** The size of a value of fixed size; 0 for other types. */
export function getFixedBytes(type: number): number {
  return bytesByType[type] ?? 0;
}

/** Returns the minimum encoded size of a value, or 0 for an unknown type. */
export function getMinBytes(type: number): number {
  return leastBytesByType[type] ?? 0;
}
