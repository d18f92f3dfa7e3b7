/** Runs topologies without a cluster, in this process or in several worker processes on this machine. */

export type { ResultValue, TopologyReport } from "../worker/index.ts";
export { closeTimeoutError } from "./closing.ts";
export {
  type CompletedTopology,
  type CompleteTopologyOptions,
  completeTopology,
  type EmittedTuple,
  type MockedTuple,
} from "./complete-topology.ts";
export { LocalCluster, type LocalClusterOptions, type LocalTopology } from "./local-cluster.ts";
export { hangSecs } from "./messages.ts";
export { type LocalRun, loadLocalRun, type Until } from "./run.ts";
export { type ProgressOptions, runToCompletion } from "./run-to-completion.ts";
export { sortByFlow } from "./sort-by-flow.ts";
export { type ConnectableWorker, WorkerGroup } from "./worker-group.ts";
export { runWorkerProcess } from "./worker-process.ts";
