/** Runs tasks: spout loop, bolt loop, groupings, acker and metrics. This module does no network I/O. */
/** These exports are for a process that runs a single task, where the caller handles input and output. */
export { BoltTask } from "./bolt-task.ts";
export {
  type InputCounters,
  type OutputCounters,
  type Samples,
  snapshotBolt,
  snapshotSpout,
  type TaskCounters,
} from "./counters.ts";
export type { DebugSink } from "./debug-sampler.ts";
export { EdgeIds, formatId } from "./edge-ids.ts";
export type { ComponentFailure, RunnerListener, TaskEnvironment } from "./environment.ts";
export { BoltExecutor, type Executor } from "./executor.ts";
export { Target } from "./groupings.ts";
export { Loop } from "./loop.ts";
export { aggregateMetrics, type ComponentMetrics, summarizeTask, type TaskMetrics } from "./metrics.ts";
export type { RemoteOutlet } from "./outputs.ts";
export { OutStream, TaskOutputs } from "./outputs.ts";
export {
  ackAck,
  ackerId,
  ackFail,
  type ExecutorRange,
  getComponent,
  type PlannedComponent,
  planTopology,
  StreamInfo,
  type TopologyPlan,
  tickStream,
} from "./plan.ts";
export type { PublishedPart } from "./published-values.ts";
export { TaskRunner } from "./runner.ts";
export { SpoutTask } from "./spout-task.ts";
export type { StateSize, WorkerIdentity } from "./task-context.ts";
export { TaskContext, type TaskSystem } from "./task-context.ts";
export {
  getUserCodeScope,
  openTaskScope,
  runInModuleScope,
  runOutsideUserCode,
  type TaskScope,
  type UserCodeScope,
} from "./task-scope.ts";
export { readTracingConf, type TracingConf } from "./tracing-conf.ts";
export { type ExtraAnchor, lateEdgeHi, Root, TaskTuple } from "./tuple.ts";
export { Wiring } from "./wiring.ts";
