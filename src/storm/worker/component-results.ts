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
 * Writes the results next to the worker's log, where `lab` and others look for them. The worker's pid directory shows the way. On Apache's
 * own machines there is no such folder, and nothing is written.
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
    report: () => createWorkerReport(child.results(), child.metrics()),
  };
  const file = new ResultsFile(runtime, `${artifacts}/results-${context.taskid}.json`, workerPid, source);
  const timer = runtime.timers.every(resultsMs, () => void file.write());
  return {
    [Symbol.asyncDispose]: () => {
      timer.cancel();
      return file.write();
    },
  };
}
