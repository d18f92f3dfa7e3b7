/** Watches the results that the workers of a topology save, until the topology has nothing more to do. */
import { type Runtime, waitFor } from "../../runtime/index.ts";
import type { WorkerProgress } from "./progress.ts";
import { mergeReports, type TopologyReport, type WorkerReport } from "./results.ts";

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
 * Watches until the spouts are exhausted and no tuples are in flight. All workers must report this twice, with equal
 * sums of sent and received tuples.
 */
export async function watchUntilFinished(runtime: Runtime, options: WatchOptions): Promise<WatchResult> {
  const { clock } = runtime;
  const { timeoutMs, signal } = options;
  const startMs = clock.monotonicMs();
  const read = async (isWhole: boolean) =>
    (await options.readResults(isWhole)).map((text) => JSON.parse(text) as SavedResults);
  const wait = { what: "the end of the topology", intervalMs: pollIntervalMs, timeoutMs, signal };
  let before = "";
  let last!: Omit<WatchResult, "status">;
  const finished = await waitFor<WatchResult>(runtime, wait, async () => {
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
    last = { report, elapsedMs };
    if (!signal.aborted) options.onProgress(report, elapsedMs);
    return null;
  });
  return finished ?? { status: signal.aborted ? "interrupted" : "timedOut", ...last };
}

function mergeSavedResults(results: readonly SavedResults[], elapsedMs: number): TopologyReport {
  const reports = results.map(({ report }) => report);
  return mergeReports(reports, elapsedMs);
}
