/**
 * The layout of one tuple in a frame, shared by the writer and the reader. The codec does not know what tuples mean. An
 * ack's four integers are sent in the id fields instead of as values (src/storm/worker/peers.ts).
 */

/**
 * The further anchors of a tuple that belongs to several trees: root high, root low, edge high, edge low, and so on.
 */
export type MoreAnchors = readonly number[];

/**
 * A tuple with its routing information. Ids are pairs of 32-bit integers, and are read back signed. Four zeros mean an
 * untracked tuple.
 */
export interface AddressedTuple {
  readonly targetTask: number;
  readonly sourceTask: number;
  readonly stream: number;
  readonly rootHi: number;
  readonly rootLo: number;
  readonly edgeHi: number;
  readonly edgeLo: number;
  readonly more: MoreAnchors | null;
  readonly values: readonly unknown[];
}

export const rowFlags = {
  /** Root and edge follow: 4 × i32. */
  tracked: 1,
  /** u32 number of further anchors, then 4 × i32 each. */
  more: 2,
  /** i32 source task, u16 stream and u16 value count follow. Without this flag, the previous row's values apply. */
  route: 4,
} as const;

/** The largest size of the fixed part: flags, target, route and ids. */
export const maxRowBytes = 1 + 4 + 8 + 16;

/** The smallest size of the fixed part: flags and target. */
export const minRowBytes = 1 + 4;
