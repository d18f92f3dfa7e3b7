/** Publishes the results of a component that runs as a process of its own, below a worker of Apache Storm. */

import type { Handshake } from "../../platform/wire/multilang/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { TaskMetrics } from "../executor/index.ts";
import type { Published } from "../topology/index.ts";
import { createWorkerReport } from "./results.ts";
import { ResultsFile } from "./results-file.ts";

const resultsMs = 1000;

interface ResultsSource {
  results(): ReadonlyMap<string, readonly Published[]>;
  metrics(): TaskMetrics[];
}

/**
 * Writes the results next to the worker's log, where `lab` and others look for them.
 * The worker's pid directory shows the way. On Apache's own machines there is no such folder, and nothing is written.
 */
export async function publishComponentResults(
  runtime: Runtime,
  { context, pidDir }: Handshake,
  child: ResultsSource,
  workerPid: number,
): Promise<AsyncDisposable> {
  const artifacts = await runtime.fs.realPath(`${pidDir}/../artifacts`);
  if (artifacts === null) return { [Symbol.asyncDispose]: async () => {} };
  const progress = { quiet: false, sent: 0, received: 0 };
  const source = {
    progress,
    metrics: () => child.metrics(),
    gatherReport: async () => {
      const startMs = runtime.clock.monotonicMs();
      const parts = [...child.results()].flatMap(([name, values]) =>
        values.map((value) => new Map([[name, { value, omission: null }]])),
      );
      const report = createWorkerReport(parts, child.metrics());
      return { report, readMs: runtime.clock.monotonicMs() - startMs };
    },
  };
  const path = `${artifacts}/results-${context.taskid}.json`;
  // Nobody can ask this process for more, so the file has all entries. Large values are written less often.
  const file = new ResultsFile({ runtime, path, pid: workerPid, entriesMax: Number.POSITIVE_INFINITY, source });
  const timer = runtime.timers.every(resultsMs, () => void file.write());
  return {
    [Symbol.asyncDispose]: () => {
      timer.cancel();
      return file.writeFinal();
    },
  };
}
