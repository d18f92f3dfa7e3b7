/** Watches the results that the workers of a topology save, until the topology has nothing more to do. */
import { pause, type Runtime } from "../../runtime/index.ts";
import { mergeReports, type TopologyReport, type WorkerReport } from "./results.ts";
import type { WorkerProgress } from "./worker.ts";

export interface WatchOptions {
  /** Returns the saved results of each worker, as JSON. `isWhole`: large values have all their entries. */
  readonly readResults: (isWhole: boolean) => Promise<readonly string[]>;
  /** The number of the topology's workers. */
  readonly workers: number;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /** Called twice a second while the topology works. */
  readonly onProgress: (report: TopologyReport, elapsedMs: number) => void;
}

export interface WatchResult {
  readonly status: "finished" | "interrupted" | "timedOut";
  readonly report: TopologyReport;
  readonly elapsedMs: number;
}

interface SavedResults extends WorkerProgress {
  readonly report: WorkerReport;
}

const pollIntervalMs = 500;

/**
 * Watches until the spouts are exhausted and nothing is under way. All workers must report this twice, with equal sums of sent and received
 * tuples.
 */
export async function watchUntilFinished({ clock, timers }: Runtime, options: WatchOptions): Promise<WatchResult> {
  const startMs = clock.monotonicMs();
  const read = async (isWhole: boolean) =>
    (await options.readResults(isWhole)).map((text) => JSON.parse(text) as SavedResults);
  for (let before = ""; ; await pause(timers, pollIntervalMs)) {
    const results = await read(false);
    const elapsedMs = clock.monotonicMs() - startMs;
    const report = mergeSavedResults(results, elapsedMs);
    const now = results.map(({ sent, received }) => `${sent} ${received}`).join();
    const underWay = results.reduce((total, { sent, received }) => total + sent - received, 0);
    const quiet = results.length === options.workers && results.every((result) => result.quiet);
    if (quiet && underWay === 0 && now === before) {
      const whole = report.omitted === undefined ? report : mergeSavedResults(await read(true), elapsedMs);
      return { status: "finished", report: whole, elapsedMs };
    }
    before = quiet ? now : "";
    if (options.signal.aborted) return { status: "interrupted", report, elapsedMs };
    if (elapsedMs > options.timeoutMs) return { status: "timedOut", report, elapsedMs };
    options.onProgress(report, elapsedMs);
  }
}

function mergeSavedResults(results: readonly SavedResults[], elapsedMs: number): TopologyReport {
  const reports = results.map(({ report }) => report);
  return mergeReports(reports, elapsedMs);
}
