/**
 * Computes statistics of the last ten minutes, three hours and day from counters that only grow:
 * the present value minus a snapshot from the beginning of the window.
 * Each window has `num.stat.buckets` buckets, and the last snapshot before each bucket's end is kept.
 * So a window may be longer than its name says, by up to one bucket and one call of `record`. This code is pure.
 */
import { findMin } from "../../../platform/base/index.ts";

/** Storm's windows in seconds; there is also `:all-time`. */
export const windowsSecs = [600, 10_800, 86_400] as const;

interface Window {
  readonly bucketMs: number;
  /** The snapshots at the ends of the last buckets, oldest first. Null means that nothing had been counted. */
  readonly ends: unknown[];
  nextEndMs: number;
}

export class SnapshotWindows<S> {
  readonly #endsKept: number;
  #last: S | null = null;
  readonly #windows: ReadonlyMap<number, Window>;

  constructor(options: { readonly startMs: number; readonly buckets: number }) {
    // Keep one extra, so that the oldest snapshot precedes the window's start even right after a bucket ends.
    this.#endsKept = options.buckets + 1;
    this.#windows = new Map(
      windowsSecs.map((secs) => {
        const bucketMs = (secs * 1000) / options.buckets;
        return [secs, { bucketMs, ends: [], nextEndMs: options.startMs + bucketMs }];
      }),
    );
  }

  /** `record` must be called at least this often, for the shortest bucket. */
  get periodMs(): number {
    return findMin([...this.#windows.values()].map(({ bucketMs }) => bucketMs));
  }

  /** Records the counters at the monotonic time `nowMs`. */
  record(nowMs: number, snapshot: S): void {
    for (const window of this.#windows.values()) {
      const passed = Math.floor((nowMs - window.nextEndMs) / window.bucketMs) + 1;
      if (passed <= 0) continue;
      window.nextEndMs += passed * window.bucketMs;
      // Fill any skipped buckets, for example after the process was paused, with the last earlier snapshot.
      for (let bucket = 0; bucket < Math.min(passed, this.#endsKept); bucket++) window.ends.push(this.#last);
      window.ends.splice(0, window.ends.length - this.#endsKept);
    }
    this.#last = snapshot;
  }

  /**
   * Returns the snapshot to subtract from the present counters. Returns null if the window reaches back to the start.
   */
  getBaseline(windowSecs: number): S | null {
    const ends = this.#windows.get(windowSecs)?.ends ?? [];
    return ends.length < this.#endsKept ? null : (ends[0] as S | null);
  }
}
