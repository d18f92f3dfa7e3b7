/** The worker of a cluster. It has its own entry point, so that runs without a cluster do not load it. */
export { ClusterWorker } from "./cluster-worker.ts";
export type { WorkerSlot } from "./registration.ts";
export { WorkerLog } from "./worker-log.ts";
export type { LoadCode, StartWorkerOptions } from "./worker-options.ts";
