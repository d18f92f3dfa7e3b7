/** Builds a nimbus from its parts. */
import type { MaybeAsync } from "../../platform/base/index.ts";
import { RunningClock } from "../../runtime/index.ts";
import {
  type ClusterState,
  formatNimbusInfo,
  type NimbusInfo,
  NodePaths,
  stormVersion,
} from "../cluster-state/index.ts";
import { findSchedulerFile, hasDebugger } from "../conf/index.ts";
import { keepsProgress } from "../drain/index.ts";
import { BlacklistScheduler, createScheduler, readBlacklistRules, type Schedule } from "../scheduler/index.ts";
import { BlobFiles } from "./blobs/blob-files.ts";
import { BlobStore } from "./blobs/blob-store.ts";
import { getConfNumber } from "./conf-values.ts";
import { Drains } from "./drains.ts";
import { HeartbeatCache } from "./heartbeats.ts";
import { TopologyHistory } from "./history.ts";
import { Inbox } from "./inbox.ts";
import type { LeaderRole } from "./leader-role.ts";
import type { NimbusContext, NimbusOptions } from "./nimbus-context.ts";
import { drainInNimbus } from "./own-drain.ts";
import { updateTopology } from "./rebalance-blobs.ts";
import type { AssignmentPush } from "./scheduling/assignment-push.ts";
import { SchedulerFile } from "./scheduling/scheduler-file.ts";
import { Scheduling } from "./scheduling/scheduling.ts";
import type { NimbusSettings } from "./settings.ts";
import { Submissions } from "./submission.ts";
import { TopologyActions } from "./topology-actions.ts";
import { TopologyStore } from "./topology-store.ts";

export interface NimbusContextOptions {
  readonly options: NimbusOptions;
  readonly settings: NimbusSettings;
  readonly info: NimbusInfo;
  readonly state: ClusterState;
  readonly leader: LeaderRole;
  readonly push: AssignmentPush;
}

export function createNimbusContext({
  options,
  settings,
  info,
  state,
  leader,
  push,
}: NimbusContextOptions): NimbusContext {
  const { runtime, conf, user } = options;
  const { localDirectory } = settings;
  const blobs = new BlobStore(
    runtime,
    state,
    new BlobFiles(runtime, new NodePaths(localDirectory, "").blobs),
    formatNimbusInfo(info),
  );
  const store = new TopologyStore(blobs);
  const heartbeats = new HeartbeatCache(new RunningClock(runtime.clock, settings.monitorMs));
  const inbox = new Inbox(runtime, localDirectory, settings.fileExpiryMs);
  const warn = (message: string) => runtime.log.warn(message);
  const file = findSchedulerFile(conf.values);
  const minWorkerCpu = getConfNumber(conf.values, "storm.worker.min.cpu.pcore.percent", 0);
  const chosen = file === null ? createScheduler(conf.values) : new SchedulerFile(runtime, file, minWorkerCpu);
  const scheduler = new BlacklistScheduler<MaybeAsync<Schedule>>(chosen, readBlacklistRules(conf.values), warn);
  const scheduling = new Scheduling({ runtime, conf, state, store, settings, heartbeats, scheduler, push });
  const actions = new TopologyActions(runtime, state, {
    messageTimeoutSecs: async (id) => {
      const own = (await store.read(id))?.conf ?? {};
      // Ignore the debugger's very long message timeout, which would delay a kill.
      return getConfNumber(hasDebugger(own) ? {} : own, "topology.message.timeout.secs", settings.messageTimeoutSecs);
    },
    needsDrain: async (id) => {
      const stored = await store.read(id);
      return stored !== null && keepsProgress(stored.topology) && !hasDebugger(stored.conf);
    },
    drain: (id, signal) => drainInNimbus({ runtime, conf, info, signal }, id),
    updateBlobs: (id, rebalance, term) => updateTopology(store, id, rebalance, term),
    rescheduleFromScratch: (id) => scheduling.rescheduleFromScratch(id),
    removed: (id, before) => {
      heartbeats.forget(id);
      scheduling.onRemoved(before);
    },
  });
  const history = new TopologyHistory(runtime, localDirectory, settings.historyMs);
  const known = {
    runtime,
    conf,
    settings,
    info,
    state,
    blobs,
    store,
    inbox,
    heartbeats,
    leader,
    actions,
    scheduler,
    scheduling,
  };
  const submissions = new Submissions({ ...known, stormVersion, user, submitted: () => scheduling.requestRound() });
  return { ...known, submissions, history, drains: new Drains(runtime, state, actions) };
}
