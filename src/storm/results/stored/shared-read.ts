/** Bounds what viewers cost a database, and how long they wait for it. */
import { getErrorMessage, StormLabError } from "../../../platform/base/index.ts";
import { pause, type Runtime, withTimeout } from "../../../runtime/index.ts";
import { Scans } from "../../../services/tables/index.ts";
import type { StoredResult } from "../types.ts";

/** Reading takes at most this share of the time, as long as the pause stays within its limits. */
const timeShareMax = 0.02;
const pauseMs = { min: 1000, max: 10_000 } as const;
/** A query cannot be split as a scan can. After two slow readings in a row, the pause is longer than `pauseMs.max`. */
const slowPause = { factor: 10, maxMs: 60_000 } as const;
/** A reading scans for the share of the time since the last one, within these limits. */
const scanMs = { min: timeShareMax * pauseMs.max, max: 1000 } as const;
/** Nimbus waits twice as long for a supervisor. */
const answerMsMax = 2000;
const late = { en: "it has not answered yet", zh: "它还没有应答" };

export type Reading = Omit<StoredResult, "source" | "scan">;

/**
 * Returns a function that calls `read`, or repeats its last answer if that is recent. It never rejects:
 * if `read` fails or is late, the answer has a `problem`, and the tables that were read last.
 * An incomplete scan continues in the background until `signal` is aborted. Without one, only calls continue it.
 */
export function shareRead(
  { clock, timers }: Pick<Runtime, "clock" | "timers">,
  source: string,
  read: (scans: Scans) => Promise<Reading>,
  signal?: AbortSignal,
): () => Promise<StoredResult> {
  let last: StoredResult = { source, tables: [], isPartial: false, problem: null };
  let running: Promise<StoredResult> | null = null;
  let endMs = Number.NEGATIVE_INFINITY;
  let dueMs = Number.NEGATIVE_INFINITY;
  let previousCostMs = 0;
  let isWatched = false;
  const scans = new Scans({ clock, timers });
  const refresh = async () => {
    const startMs = clock.monotonicMs();
    const budget = { durationMs: clamp((startMs - endMs) * timeShareMax, scanMs), isWatched };
    isWatched = false;
    last = await scans
      .runReading(budget, () => read(scans))
      .then(
        (reading) => ({ source, ...reading, scan: scans.progress }),
        (error: unknown) => ({ ...last, scan: undefined, problem: describeReadError(error) }),
      );
    endMs = clock.monotonicMs();
    const costMs = last.problem === null ? endMs - startMs : 0;
    const slowMs = Math.min(slowPause.maxMs, Math.min(costMs, previousCostMs) * slowPause.factor);
    previousCostMs = costMs;
    dueMs = endMs + Math.max(slowMs, clamp((endMs - startMs) / timeShareMax, pauseMs));
    running = null;
    if (last.scan !== undefined && signal !== undefined) void continueAfter(last, signal);
    return last;
  };
  const start = () => {
    running ??= withTimeout(timers, answerMsMax, refresh(), () => ({ ...last, problem: last.problem ?? late }));
    return running;
  };
  const continueAfter = async (reading: StoredResult, stopped: AbortSignal) => {
    await pause(timers, dueMs - endMs, stopped);
    // A viewer may have come first.
    if (!stopped.aborted && last === reading) await start();
  };
  return async () => {
    isWatched = true;
    return clock.monotonicMs() < dueMs ? last : start();
  };
}

export function describeReadError(error: unknown): Reading["problem"] {
  const text = getErrorMessage(error);
  return error instanceof StormLabError ? error.messages.what : { en: text, zh: text };
}

function clamp(value: number, { min, max }: { readonly min: number; readonly max: number }): number {
  return Math.min(max, Math.max(min, value));
}
