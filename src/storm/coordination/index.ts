/** These bolts know when they have received all of a finite set of tuples, such as those of one DRPC request. */
export { BasicBoltExecutor } from "./basic-bolt-executor.ts";
export { BaseBatchBolt, type BatchOutputCollector, type IBatchBolt } from "./batch-bolt.ts";
export { BatchBoltExecutor } from "./batch-bolt-executor.ts";
export { type FinishedCallback, hasFinishedCallback } from "./callbacks.ts";
export { CoordinatedBolt, type CoordinationSpec, coordinatedStreamId } from "./coordinated-bolt.ts";
export { TimeCacheMap } from "./time-cache-map.ts";
export { WrappingBolt } from "./wrapping-bolt.ts";
