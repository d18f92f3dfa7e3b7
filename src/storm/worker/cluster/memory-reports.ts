/**
 * Reports a worker's memory problems on a cluster: in its log, among the topology's errors, and in a file for its
 * supervisor.
 */
import { getErrorMessage, type StormLabError } from "../../../platform/base/index.ts";
import type { Runtime, Timer } from "../../../runtime/index.ts";
import { type ErrorReport, memoryWarningFile } from "../../cluster-state/index.ts";
import { formatMemoryError, memoryFullError, memoryLowError } from "../../conf/index.ts";
import { type MemoryWatchOptions, watchMemory } from "../memory-watch.ts";

export interface MemoryReportOptions extends Pick<MemoryWatchOptions, "limitMb" | "worker"> {
  readonly runtime: Runtime;
  readonly topologyName: string;
  /** The worker's own folder. */
  readonly home: string;
  /** Adds a worker error to the topology's errors. Never rejects. */
  writeError(report: Omit<ErrorReport, "componentId">): Promise<void>;
  onFull(error: StormLabError): void;
}

export function reportMemory(options: MemoryReportOptions): Timer {
  const { runtime, topologyName, home } = options;
  return watchMemory({
    ...options,
    onWarning: (problem) => {
      const report = formatMemoryError(memoryLowError(problem, topologyName));
      runtime.log.warn(report.error);
      void options.writeError(report);
      // Save the warning, so that the supervisor can name the largest state if V8 aborts the worker.
      runtime.fs
        .writeFile(`${home}/${memoryWarningFile}`, Buffer.from(JSON.stringify(problem)))
        .catch((error: unknown) => {
          runtime.log.debug(`The warning was not saved: ${getErrorMessage(error)}`);
        });
    },
    onFull: (problem) => options.onFull(memoryFullError(problem, topologyName)),
  });
}
