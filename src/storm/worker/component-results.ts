/** Publishes the results of a component that runs as a subprocess of an Apache Storm worker. */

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
 * Writes the results next to the worker's log, for `lab` and other commands. The log folder is derived from the pid
 * directory. If it does not exist, nothing is written.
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
  // Write all entries, because this process cannot be queried for more. Large values are written less often.
  const file = new ResultsFile({ runtime, path, pid: workerPid, entriesMax: Number.POSITIVE_INFINITY, source });
  const timer = runtime.timers.every(resultsMs, () => void file.write());
  return {
    [Symbol.asyncDispose]: () => {
      timer.cancel();
      return file.writeFinal();
    },
  };
}
