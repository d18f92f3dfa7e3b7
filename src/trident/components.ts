/** Exports the planner's components for `storm-lab check`, which runs them in its own wrappers. */
export { BatchBolt } from "./batch-bolt.ts";
export { batchSizeKey } from "./batch-sizer.ts";
export { CallSpout } from "./call-spout.ts";
export { MasterBatchCoordinator } from "./coordinator.ts";
export { ReturnStep } from "./steps/return-step.ts";
export { SourceStep } from "./steps/source-step.ts";
