/**
 * Tracks how long a spout has had failures without any ack, and when its last tuple failed. Storm's own statistics
 * would reveal this too late, because their shortest window is ten minutes.
 */
import type { ExecutorInfo, ExecutorStats } from "../../../platform/wire/thrift/index.ts";

type Entry = readonly [ExecutorInfo, ExecutorStats];

export class FailingSpouts {
  /** The key is an executor's first task. `sinceMs`: when the first failure after the last ack was seen. */
  readonly #last = new Map<number, { acked: number; failed: number; sinceMs: number | null; failedMs: number }>();

  /**
   * Adds two fields to the statistics of each spout with failures: `failure_age_secs`, the time since the last failure,
   * and `failing_secs`, the time for which it has had failures but no ack.
   */
  mark(entries: readonly Entry[], nowMs: number): Entry[] {
    return entries.map(([info, stats]) => {
      const { spout } = stats.specific;
      if (spout === undefined) return [info, stats];
      const acked = sumAllTime(spout.acked);
      const failed = sumAllTime(spout.failed);
      const last = this.#last.get(info.task_start) ?? { acked: 0, failed: 0, sinceMs: null, failedMs: nowMs };
      const sinceMs = acked > last.acked ? null : (last.sinceMs ?? (failed > last.failed ? nowMs : null));
      const failedMs = failed > last.failed ? nowMs : last.failedMs;
      this.#last.set(info.task_start, { acked, failed, sinceMs, failedMs });
      if (failed === 0) return [info, stats];
      const failing = sinceMs === null ? {} : { failing_secs: Math.floor((nowMs - sinceMs) / 1000) };
      return [info, { ...stats, ...failing, failure_age_secs: Math.floor((nowMs - failedMs) / 1000) }];
    });
  }
}

function sumAllTime(byWindow: ReadonlyMap<string, ReadonlyMap<string, number>>): number {
  return [...(byWindow.get(":all-time")?.values() ?? [])].reduce((sum, count) => sum + count, 0);
}
