/**
 * The first byte of every value is its tag. Below 0x80 it is the integer itself; 0x80 + n is a string of n < 64
 * Latin-1 characters. Strings travel as V8 keeps them, in Latin-1 or UTF-16, so every JavaScript string arrives
 * unchanged, even with a lone surrogate.
 */
export const tags = {
  shortString: 0x80,
  null: 0xc0,
  undefined: 0xc1,
  false: 0xc2,
  true: 0xc3,
  /** Followed by an i32. */
  int32: 0xc4,
  /** f64: every other number, NaN, the infinities and −0. */
  float64: 0xc5,
  /** u32 length, one byte per character. */
  latin1: 0xc6,
  /** u32 length, two bytes per UTF-16 unit. */
  utf16: 0xc7,
  /** Followed by an i64. */
  bigint64: 0xc8,
  /** u8 sign (1: negative), u32 length, magnitude, most significant byte first. */
  bigint: 0xc9,
  /** u32 length, bytes. */
  bytes: 0xca,
  /** f64 milliseconds since 1970, NaN for an invalid date. */
  date: 0xcb,
  /** u32 count, values. */
  array: 0xcc,
  /** u32 count, then alternating string keys and values. */
  object: 0xcd,
  /** u32 count, then alternating keys and values. */
  map: 0xce,
  /** u32 count, values. */
  set: 0xcf,
  /** u8 number, then a string. The receiver keeps the string under that number until the frame ends. */
  learn: 0xd0,
  /** u8 number of a string that was defined earlier in this frame. */
  learnt: 0xd1,
} as const;

/** Shorter strings have their length in the tag. */
export const shortStringLimit = 64;

/** The maximum nesting depth of containers, which also catches circular references. */
export const maxDepth = 64;

/** The maximum size of a bigint's magnitude. */
export const maxBigintBytes = 64 * 1024;
