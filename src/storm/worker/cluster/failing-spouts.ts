/**
 * Tracks how long a spout has had failures without any ack, and when its tuples failed. Storm's own statistics
 * would reveal this too late, because their shortest window is ten minutes.
 */
import type { ExecutorInfo, ExecutorStats } from "../../../platform/wire/thrift/index.ts";

type Entry = readonly [ExecutorInfo, ExecutorStats];

/** The all-time count of a spout's failures, when it was first seen. */
interface Reading {
  readonly atMs: number;
  readonly failed: number;
}

interface History {
  readonly acked: number;
  /** When the first failure after the last ack was seen. */
  readonly sinceMs: number | null;
  /** The readings at which the count had grown, oldest first. */
  readonly readings: readonly Reading[];
}

export class FailingSpouts {
  /** The key is an executor's first task. */
  readonly #histories = new Map<number, History>();

  /** Adds `failing_secs`, `failure_age_secs` and `median_failure_age_secs` for the spouts that have failures. */
  mark(entries: readonly Entry[], nowMs: number): Entry[] {
    const toAgeSecs = (ms: number) => Math.floor((nowMs - ms) / 1000);
    return entries.map(([info, stats]) => {
      const { spout } = stats.specific;
      if (spout === undefined) return [info, stats];
      const acked = sumWindow(spout.acked, ":all-time");
      const failed = sumWindow(spout.failed, ":all-time");
      const recent = sumWindow(spout.failed, "600");
      const last = this.#histories.get(info.task_start) ?? { acked: 0, sinceMs: null, readings: [] };
      const hasFailed = failed > (last.readings.at(-1)?.failed ?? 0);
      const sinceMs = acked > last.acked ? null : (last.sinceMs ?? (hasFailed ? nowMs : null));
      const kept = last.readings.filter((reading) => reading.failed >= failed - recent);
      const readings = hasFailed ? [...kept, { atMs: nowMs, failed }] : kept;
      this.#histories.set(info.task_start, { acked, sinceMs, readings });
      const newest = readings.at(-1);
      if (newest === undefined) return [info, stats];
      const median = readings.find((reading) => reading.failed > failed - recent / 2) ?? newest;
      const ages = { failure_age_secs: toAgeSecs(newest.atMs), median_failure_age_secs: toAgeSecs(median.atMs) };
      return [info, { ...stats, ...ages, ...(sinceMs !== null && { failing_secs: toAgeSecs(sinceMs) }) }];
    });
  }
}

function sumWindow(byWindow: ReadonlyMap<string, ReadonlyMap<string, number>>, window: string): number {
  return [...(byWindow.get(window)?.values() ?? [])].reduce((sum, count) => sum + count, 0);
}
