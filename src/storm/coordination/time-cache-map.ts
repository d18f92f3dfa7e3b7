/**
 * A map with expiring entries, like Storm's TimeCacheMap. Instead of using a thread, it checks the clock on each
 * insert. An entry expires after 1 to 1.5 times `expiryMs`, or later if there are no inserts. Keys are compared by
 * value.
 */
import type { Clock } from "../../runtime/index.ts";
import { type MapKey, toMapKey } from "../topology/index.ts";

const bucketCount = 3;

interface Entry<K, V> {
  readonly key: K;
  readonly value: V;
}

export class TimeCacheMap<K, V> {
  readonly #clock: Clock;
  readonly #bucketMs: number;
  readonly #expired: (key: K, value: V) => void;
  /** The buckets of entries, newest first. */
  #buckets: Map<MapKey, Entry<K, V>>[] = Array.from({ length: bucketCount }, () => new Map<MapKey, Entry<K, V>>());
  #rotatedMs: number;

  constructor(clock: Clock, expiryMs: number, expired: (key: K, value: V) => void = () => {}) {
    this.#clock = clock;
    this.#bucketMs = expiryMs / (bucketCount - 1);
    this.#expired = expired;
    this.#rotatedMs = clock.monotonicMs();
  }

  get size(): number {
    return this.#buckets.reduce((size, bucket) => size + bucket.size, 0);
  }

  get(key: K): V | undefined {
    const mapKey = toMapKey(key);
    for (let i = 0; i < bucketCount; i++) {
      const entry = this.#buckets[i]?.get(mapKey);
      if (entry !== undefined) return entry.value;
    }
    return undefined;
  }

  /** Adds an entry. The key must not be in the map yet. */
  set(key: K, value: V): void {
    this.#rotate();
    this.#buckets[0]?.set(toMapKey(key), { key, value });
  }

  take(key: K): V | undefined {
    const mapKey = toMapKey(key);
    for (const bucket of this.#buckets) {
      const entry = bucket.get(mapKey);
      if (entry === undefined) continue;
      bucket.delete(mapKey);
      return entry.value;
    }
    return undefined;
  }

  #rotate(): void {
    const due = Math.floor((this.#clock.monotonicMs() - this.#rotatedMs) / this.#bucketMs);
    if (due === 0) return;
    this.#rotatedMs += due * this.#bucketMs;
    for (let turn = 0; turn < Math.min(due, bucketCount); turn++) {
      const oldest = this.#buckets.pop() ?? new Map<MapKey, Entry<K, V>>();
      this.#buckets.unshift(new Map());
      for (const { key, value } of oldest.values()) this.#expired(key, value);
    }
  }
}
