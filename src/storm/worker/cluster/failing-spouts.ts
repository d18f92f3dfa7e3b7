/**
 * Measures for how long a spout's tuples have only failed.
 * Storm's shortest window, ten minutes, would show that too late.
 */
import type { ExecutorInfo, ExecutorStats } from "../../../platform/wire/thrift/index.ts";

type Entry = readonly [ExecutorInfo, ExecutorStats];

export class FailingSpouts {
  /** The key is an executor's first task. `sinceMs`: when the first failure after the last ack was seen. */
  readonly #last = new Map<number, { acked: number; failed: number; sinceMs: number | null }>();

  /** Returns the statistics with `failing_secs` for each spout that has had a failure and no ack since. */
  mark(entries: readonly Entry[], nowMs: number): Entry[] {
    return entries.map(([info, stats]) => {
      const { spout } = stats.specific;
      if (spout === undefined) return [info, stats];
      const acked = sumAllTime(spout.acked);
      const failed = sumAllTime(spout.failed);
      const last = this.#last.get(info.task_start) ?? { acked: 0, failed: 0, sinceMs: null };
      const sinceMs = acked > last.acked ? null : (last.sinceMs ?? (failed > last.failed ? nowMs : null));
      this.#last.set(info.task_start, { acked, failed, sinceMs });
      return [info, sinceMs === null ? stats : { ...stats, failing_secs: Math.floor((nowMs - sinceMs) / 1000) }];
    });
  }
}

function sumAllTime(byWindow: ReadonlyMap<string, ReadonlyMap<string, number>>): number {
  return [...(byWindow.get(":all-time")?.values() ?? [])].reduce((sum, count) => sum + count, 0);
}
