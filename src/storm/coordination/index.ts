/** Exports the bolts that detect when they have received all tuples of a batch, such as one DRPC request. */
export { BasicBoltExecutor } from "./basic-bolt-executor.ts";
export { BaseBatchBolt, type BatchOutputCollector, type IBatchBolt } from "./batch-bolt.ts";
export { BatchBoltExecutor } from "./batch-bolt-executor.ts";
export { type FinishedCallback, hasFinishedCallback } from "./callbacks.ts";
export { CoordinatedBolt, type CoordinationSpec, coordinatedStreamId } from "./coordinated-bolt.ts";
export { TimeCacheMap } from "./time-cache-map.ts";
export { WrappingBolt } from "./wrapping-bolt.ts";
