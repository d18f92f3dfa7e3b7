/**
 * A symmetric hash join: each tuple looks for its partners on the other side, and is then kept for later ones. Tuples are kept in buckets
 * of time, and a bucket is dropped as a whole. This code is pure.
 */
import type { MapKey, Values } from "../../../storm/topology/index.ts";
import type { Cells, Emit, Operator, SnapshotWriter } from "./cells.ts";
import { findExpiredMs, type TimeRule } from "./options.ts";
import { toJoinedRow } from "./rows.ts";

/** A tuple without its key, and the one that came before it with the same key. */
interface Row {
  readonly values: Values;
  /** It counts from the start of the bucket. */
  readonly offsetMs: number;
  readonly earlier: Row | undefined;
}

interface Bucket {
  readonly startMs: number;
  size: number;
  readonly sides: readonly [Map<MapKey, Row>, Map<MapKey, Row>];
}

export class JoinOperator implements Operator {
  size = 0;
  readonly #rule: TimeRule;
  /** The length of a window, or the time to live. In a join without a limit, all tuples have the time 0. */
  readonly #bucketMs: number;
  /** The buckets by their starts, divided by `#bucketMs`. */
  readonly #buckets = new Map<number, Bucket>();

  constructor(rule: TimeRule) {
    this.#rule = rule;
    this.#bucketMs = 1;
    if (rule.kind === "windows") this.#bucketMs = rule.lengthMs;
    if (rule.kind === "interval") this.#bucketMs = rule.timeToLiveMs;
  }

  add({ input, baseMs, keys, times, values }: Cells, emit: Emit | null): void {
    // With a time to live, a partner may also lie in the bucket before or after.
    const reach = this.#rule.kind === "interval" ? 1 : 0;
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i] as MapKey;
      const own = values[i] as Values;
      const atMs = baseMs + (times[i] as number);
      const number = Math.floor(atMs / this.#bucketMs);
      const bucket = this.#buckets.get(number) ?? this.#addBucket(number);
      const rows = bucket.sides[input] as Map<MapKey, Row>;
      rows.set(key, { values: own, offsetMs: atMs - bucket.startMs, earlier: rows.get(key) });
      bucket.size++;
      for (let near = number - reach; emit !== null && near <= number + reach; near++) {
        const other = near === number ? bucket : this.#buckets.get(near);
        if (other === undefined) continue;
        for (let row = other.sides[1 - input]?.get(key); row !== undefined; row = row.earlier) {
          if (Math.abs(other.startMs + row.offsetMs - atMs) > this.#bucketMs) continue;
          emit(input === 0 ? toJoinedRow(key, own, row.values) : toJoinedRow(key, row.values, own));
        }
      }
    }
    this.size += keys.length;
  }

  advance(closedMs: number): void {
    const expiredMs = findExpiredMs(this.#rule, closedMs);
    for (const [number, { startMs, size }] of this.#buckets) {
      if (startMs + this.#bucketMs > expiredMs) continue;
      this.#buckets.delete(number);
      this.size -= size;
    }
  }

  snapshot(writer: SnapshotWriter): void {
    for (const input of [0, 1] as const)
      for (const { startMs, sides } of this.#buckets.values())
        for (const [key, last] of sides[input])
          for (let row: Row | undefined = last; row !== undefined; row = row.earlier)
            writer.add(input, key, startMs + row.offsetMs, row.values);
  }

  #addBucket(number: number): Bucket {
    const bucket: Bucket = { startMs: number * this.#bucketMs, size: 0, sides: [new Map(), new Map()] };
    this.#buckets.set(number, bucket);
    return bucket;
  }
}
