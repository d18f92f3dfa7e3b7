/** Defines the context that the Thrift handlers of nimbus share. */

import type { MaybeAsync } from "../../platform/base/index.ts";
import type { Runtime, Scope } from "../../runtime/index.ts";
import type { ClusterState, NimbusInfo } from "../cluster-state/index.ts";
import type { StormConf } from "../conf/index.ts";
import type { ClusterServices } from "../results/open-stored.ts";
import type { BlacklistScheduler, Schedule } from "../scheduler/index.ts";
import type { BlobStore } from "./blobs/blob-store.ts";
import type { Drains } from "./drains.ts";
import type { HeartbeatCache } from "./heartbeats.ts";
import type { TopologyHistory } from "./history.ts";
import type { Inbox } from "./inbox.ts";
import type { LeaderRole } from "./leader-role.ts";
import type { Scheduling } from "./scheduling/scheduling.ts";
import type { NimbusSettings } from "./settings.ts";
import type { Submissions } from "./submission.ts";
import type { TopologyActions } from "./topology-actions.ts";
import type { StoredTopology, TopologyStore } from "./topology-store.ts";

export interface NimbusOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  /** The machine's name, by which others reach it. `storm.local.hostname` overrides it. */
  readonly hostName: string;
  /** The owner of all topologies. There is no authentication, so this is the user that nimbus runs as. */
  readonly user: string;
  /** The cluster's services, from which stored results are read. Default: none. */
  readonly services?: ClusterServices;
  /**
   * Called once nimbus has joined the cluster, to start work that ends with `scope`. `readTopologies` returns the
   * topologies by id, except killed ones and those whose code this nimbus lacks.
   */
  readonly onJoin?: (scope: Scope, readTopologies: () => Promise<ReadonlyMap<string, RunningTopology>>) => void;
  /** Called for each call that only a user's client makes. Default: nothing. */
  readonly onUse?: () => void;
  /** Stops nimbus, even during startup. */
  readonly signal?: AbortSignal;
}

export interface NimbusContext {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly settings: NimbusSettings;
  readonly info: NimbusInfo;
  readonly state: ClusterState;
  readonly blobs: BlobStore;
  readonly store: TopologyStore;
  readonly inbox: Inbox;
  readonly heartbeats: HeartbeatCache;
  readonly leader: LeaderRole;
  readonly actions: TopologyActions;
  readonly drains: Drains;
  readonly submissions: Submissions;
  readonly scheduler: BlacklistScheduler<MaybeAsync<Schedule>>;
  readonly scheduling: Scheduling;
  readonly history: TopologyHistory;
}

export function nowSecs({ runtime }: Pick<NimbusContext, "runtime">): number {
  return Math.floor(runtime.clock.nowMs() / 1000);
}

export interface RunningTopology extends StoredTopology {
  /** See `TopologyInfo.routes`. */
  readonly routes: readonly string[];
}
