/** A worker is one process of a topology: its executors, connected to the transport, with back-pressure. */
export {
  heapFullError,
  isHeapFullLine,
  type MemoryProblem,
  memoryFullError,
  memoryLowError,
  readMemoryLimitMb,
  toHeapOption,
} from "../conf/worker-memory.ts";
export type { ResultValue } from "../results/values.ts";
export { componentError, describeScope, reportedError, toWorkerError, uncaughtError } from "./component-error.ts";
export { publishComponentResults } from "./component-results.ts";
export { createHangDetector, type Hang, hangError } from "./hangs.ts";
export { watchMemory } from "./memory-watch.ts";
export type { LocalProgress } from "./progress.ts";
export { mergeReports, type TopologyReport, type WorkerReport } from "./results.ts";
export type { TasksByWorker } from "./tasks-by-worker.ts";
export { ExecutorThread } from "./threads/executor-thread.ts";
export { watchUntilFinished } from "./watch-results.ts";
export { Worker } from "./worker.ts";
export type { ThreadOptions } from "./worker-options.ts";
