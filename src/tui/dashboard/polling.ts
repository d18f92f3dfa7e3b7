/** Repeats some work at intervals, and at once on request. */
import { pause, type Timers } from "../../runtime/index.ts";

export function startPolling(timers: Timers, everyMs: number | (() => number), work: () => Promise<void>) {
  let wake = new AbortController();
  const pollNow = (): void => wake.abort();
  return {
    /** Does the work once more, after the current run. */
    now: pollNow,
    /** Runs until `signal` is aborted. */
    run: async (signal: AbortSignal): Promise<void> => {
      signal.addEventListener("abort", pollNow);
      while (!signal.aborted) {
        wake = new AbortController();
        await work();
        if (!signal.aborted) await pause(timers, typeof everyMs === "number" ? everyMs : everyMs(), wake.signal);
      }
      signal.removeEventListener("abort", pollNow);
    },
  };
}
