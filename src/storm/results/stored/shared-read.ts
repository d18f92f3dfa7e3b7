/** Bounds what viewers cost a database, and how long they wait for it. */
import { getErrorMessage, StormLabError } from "../../../platform/base/index.ts";
import { type Runtime, withTimeout } from "../../../runtime/index.ts";
import type { StoredResult } from "../types.ts";

/** Reading takes at most this share of the time, as long as the pause stays within its limits. */
const timeShareMax = 0.02;
const pauseMs = { min: 1000, max: 10_000 } as const;
/** Nimbus waits twice as long for a supervisor. */
const answerMsMax = 2000;
const late = { en: "it has not answered yet", zh: "它还没有应答" };

export type Reading = Omit<StoredResult, "source">;

/**
 * Returns a function that calls `read`, or repeats its last answer if that is recent. It never rejects:
 * if `read` fails or is late, the answer has a `problem`, and the tables that were read last.
 */
export function shareRead(
  { clock, timers }: Pick<Runtime, "clock" | "timers">,
  source: string,
  read: () => Promise<Reading>,
): () => Promise<StoredResult> {
  let last: StoredResult = { source, tables: [], isPartial: false, problem: null };
  let running: Promise<StoredResult> | null = null;
  let dueMs = Number.NEGATIVE_INFINITY;
  const refresh = async () => {
    const startMs = clock.monotonicMs();
    last = await read().then(
      (reading) => ({ source, ...reading }),
      (error: unknown) => ({ ...last, problem: describeProblem(error) }),
    );
    const endMs = clock.monotonicMs();
    dueMs = endMs + Math.min(pauseMs.max, Math.max(pauseMs.min, (endMs - startMs) / timeShareMax));
    running = null;
    return last;
  };
  return async () => {
    if (clock.monotonicMs() < dueMs) return last;
    running ??= withTimeout(timers, answerMsMax, refresh(), () => ({ ...last, problem: last.problem ?? late }));
    return running;
  };
}

export function describeProblem(error: unknown): Reading["problem"] {
  const text = getErrorMessage(error);
  return error instanceof StormLabError ? error.messages.what : { en: text, zh: text };
}
