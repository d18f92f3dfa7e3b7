/** Watches a worker's assignment, its topology's status and the requested log levels in ZooKeeper. */

import type { Assignment, LogConfig, StormBase } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { type ClusterState, watchZnodes } from "../../cluster-state/index.ts";
import type { StormConf } from "../../conf/index.ts";
import type { WorkerSlot } from "./registration.ts";

export interface WatchClusterOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly state: ClusterState;
  readonly slot: WorkerSlot;
  /** Ends the watches. */
  readonly signal: AbortSignal;
  /** Null if there is no assignment. Each of these callbacks runs at every poll at least, even without a change. */
  readonly assignment: (assignment: Assignment | null) => void;
  /** Null if the topology is gone. */
  readonly base: (base: StormBase | null) => void;
  readonly logConfig: (config: LogConfig | null) => void;
}

export function watchCluster(options: WatchClusterOptions): void {
  const { runtime, conf, state, slot, signal } = options;
  const id = slot.topologyId;
  const pollMs = conf.getNumber("task.refresh.poll.secs") * 1000;
  watchZnodes(runtime, {
    name: `the assignment of ${id}`,
    read: (watch) => state.getAssignment(id, watch),
    pollMs,
    onValue: options.assignment,
    signal,
  });
  watchZnodes(runtime, {
    name: `the status of ${id}`,
    read: (watch) => state.getStormBase(id, watch),
    pollMs,
    onValue: options.base,
    signal,
  });
  watchZnodes(runtime, {
    name: `the log levels of ${id}`,
    read: (watch) => state.logConfig(id, watch),
    pollMs: conf.getNumber("worker.log.level.reset.poll.secs") * 1000,
    onValue: options.logConfig,
    signal,
  });
}
