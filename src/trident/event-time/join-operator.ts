/**
 * A symmetric hash join: each tuple is matched against the other side, and then stored for later matches. Tuples are
 * stored in columnar time buckets, which avoids an object per tuple. A bucket expires as a whole. This code is pure.
 */
import type { MapKey } from "../../storm/topology/index.ts";
import { fromTableKey } from "../state/state-key.ts";
import type { Cells, Emit, Operator, SnapshotWriter } from "./cells.ts";
import { findExpiredMs, getOffsetMs, type TimeRule } from "./options.ts";

/** The layout of one side's non-key values. */
export interface SideLayout {
  readonly width: number;
  /** The index of the time field in the values, or -1. A time equal to the cell's time is stored as null. */
  readonly timeIndex: number;
}

/** The tuples of one side in a bucket, numbered in order of arrival. */
interface Side extends SideLayout {
  /** The index of each key's last tuple. */
  readonly last: Map<MapKey, number>;
  /** For each tuple, the index of the previous tuple with the same key, or -1. */
  readonly earlier: number[];
  readonly times: number[];
  /** `width` values for each tuple. */
  readonly values: unknown[];
}

type Bucket = readonly Side[];

export class JoinOperator implements Operator {
  size = 0;
  readonly #rule: TimeRule;
  readonly #layouts: readonly SideLayout[];
  /** The length of a window, or the time to live. In a join without a limit, all tuples have the time 0. */
  readonly #bucketMs: number;
  /** The buckets, keyed by (start - offset) / `#bucketMs`. */
  readonly #buckets = new Map<number, Bucket>();

  constructor(rule: TimeRule, layouts: readonly SideLayout[]) {
    this.#rule = rule;
    this.#layouts = layouts;
    this.#bucketMs = 1;
    if (rule.kind === "windows") this.#bucketMs = rule.lengthMs;
    if (rule.kind === "interval") this.#bucketMs = rule.timeToLiveMs;
  }

  add({ input, baseMs, keys, times, values }: Cells, emit: Emit | null): void {
    // With a time to live, a matching tuple may also be in an adjacent bucket.
    const reach = this.#rule.kind === "interval" ? 1 : 0;
    const offsetMs = getOffsetMs(this.#rule);
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i] as MapKey;
      const atMs = baseMs + (times[i] as number);
      const number = Math.floor((atMs - offsetMs) / this.#bucketMs);
      const bucket = this.#buckets.get(number) ?? this.#addBucket(number);
      const own = bucket[input] as Side;
      const row = own.times.push(atMs) - 1;
      own.earlier.push(own.last.get(key) ?? -1);
      own.last.set(key, row);
      for (let at = i * own.width; at < (i + 1) * own.width; at++) own.values.push(values[at]);
      for (let near = number - reach; emit !== null && near <= number + reach; near++) {
        const other = (near === number ? bucket : this.#buckets.get(near))?.[1 - input];
        if (other === undefined) continue;
        for (let partner = other.last.get(key) ?? -1; partner >= 0; partner = other.earlier[partner] as number) {
          if (Math.abs((other.times[partner] as number) - atMs) > this.#bucketMs) continue;
          emit(input === 0 ? joinRows(key, own, row, other, partner) : joinRows(key, other, partner, own, row));
        }
      }
    }
    this.size += keys.length;
  }

  advance(closedMs: number): void {
    const expiredMs = findExpiredMs(this.#rule, closedMs);
    for (const [number, bucket] of this.#buckets) {
      if ((number + 1) * this.#bucketMs + getOffsetMs(this.#rule) > expiredMs) continue;
      this.#buckets.delete(number);
      for (const { times } of bucket) this.size -= times.length;
    }
  }

  snapshot(writer: SnapshotWriter): void {
    for (const input of this.#layouts.keys()) {
      for (const bucket of this.#buckets.values()) {
        const { last, earlier, times, values, width } = bucket[input] as Side;
        for (const [key, newest] of last) {
          for (let row = newest; row >= 0; row = earlier[row] as number) {
            const cells = writer.add(input, key, times[row] as number);
            for (let at = row * width; at < (row + 1) * width; at++) cells.values.push(values[at]);
          }
        }
      }
    }
  }

  #addBucket(number: number): Bucket {
    const bucket = this.#layouts.map(({ width, timeIndex }): Side => {
      return { width, timeIndex, last: new Map(), earlier: [], times: [], values: [] };
    });
    this.#buckets.set(number, bucket);
    return bucket;
  }
}

function joinRows(key: MapKey, left: Side, leftRow: number, right: Side, rightRow: number): unknown[] {
  const keyValues = typeof key === "number" ? null : fromTableKey(key);
  const keyLength = keyValues?.length ?? 1;
  const joined = new Array<unknown>(keyLength + left.width + right.width);
  for (let i = 0; i < keyLength; i++) joined[i] = keyValues === null ? key : keyValues[i];
  copyRow(left, leftRow, joined, keyLength);
  copyRow(right, rightRow, joined, keyLength + left.width);
  return joined;
}

function copyRow({ width, timeIndex, times, values }: Side, row: number, joined: unknown[], from: number): void {
  for (let i = 0; i < width; i++) joined[from + i] = values[row * width + i];
  if (timeIndex >= 0) joined[from + timeIndex] ??= times[row];
}
