/** Exports typed access to the cluster state that Storm stores in ZooKeeper. */
export { computeDigestId } from "../../zookeeper/index.ts";
export { BlobChecksum } from "./blob-checksum.ts";
export { defaultBlobMeta, getBlobFolder, getTopologyBlobKey, getTopologyBlobKeys } from "./blob-layout.ts";
export { readSupervisorClocks, readSupervisorNodes, readZooKeeperTime, type SupervisorClock } from "./clocks.ts";
export { type BlobHolder, ClusterState, openClusterState, type Versioned } from "./cluster-state.ts";
export {
  canRunJava,
  explainNoJava,
  findNewestOlderJava,
  findOldestJava,
  javaVersionKey,
  olderJavaVersionKey,
} from "./java-nodes.ts";
export type { LeaderLatch, Leadership } from "./leader-latch.ts";
export type { AssignmentChange, LeaderWrites } from "./leader-writes.ts";
export { LocalState } from "./local-state.ts";
export { formatNimbusInfo, type NimbusInfo, parseNimbusInfo } from "./nimbus-info.ts";
export {
  blockedFile,
  type ErrorReport,
  getArtifactsPath,
  hangFile,
  localStateKeys,
  memoryWarningFile,
  NodePaths,
  parseStormDistName,
  savingFile,
  stormDistFiles,
} from "./node-paths.ts";
export { readPause, toPauseEntries } from "./node-pause.ts";
export { readProblem, toProblemEntries } from "./node-problem.ts";
export { listSystems, systemKey } from "./node-system.ts";
export type { PersistentNode } from "./persistent-nodes.ts";
export {
  type RegisteredSupervisor,
  type RegisteredTopology,
  type Registrations,
  readRegistrations,
} from "./registrations.ts";
export { readSavingMs, savingTimeoutMs } from "./saving-results.ts";
export { stormVersion } from "./storm-version.ts";
export { deriveTopologyLogin } from "./topology-login.ts";
export { TransactionalZnodes } from "./transactional-znodes.ts";
export { parseTupleStep, type TupleStep, tupleStepsFile } from "./tuple-steps.ts";
export { findUnreadableNodes, type UnreadableNode } from "./unreadable-nodes.ts";
export { createUuid } from "./uuid.ts";
export { cacheOnly } from "./znode-cache.ts";
export { formatData, formatHexDump, formatStat, toDataJson, toStatJson } from "./znode-text.ts";
export { watchZnodes, type ZnodeWatcher } from "./znode-watcher.ts";
