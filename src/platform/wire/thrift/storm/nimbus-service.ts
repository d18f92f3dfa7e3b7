/** The calls of nimbus, on port 6627. */
import { list } from "../containers.ts";
import { method, service, voidType } from "../service.ts";
import { optional, required } from "../struct.ts";
import { binary, bool, double, i32, string } from "../types.ts";
import { BeginDownloadResult, ListBlobsResult, ReadableBlobMeta, SettableBlobMeta } from "./blobs.ts";
import { SupervisorAssignments } from "./cluster-state.ts";
import {
  AlreadyAliveException,
  AuthorizationException,
  IllegalStateException,
  InvalidTopologyException,
  KeyAlreadyExistsException,
  KeyNotFoundException,
  NotAliveException,
} from "./exceptions.ts";
import { SupervisorWorkerHeartbeat, SupervisorWorkerHeartbeats, WorkerMetrics } from "./heartbeats.ts";
import {
  Credentials,
  KillOptions,
  LogConfig,
  ProfileAction,
  ProfileRequest,
  RebalanceOptions,
  SubmitOptions,
} from "./options.ts";
import { ComponentPageInfo, SupervisorPageInfo, TopologyPageInfo } from "./page-infos.ts";
import { nimbusResults } from "./results.ts";
import {
  ClusterSummary,
  NimbusSummary,
  OwnerResourceSummary,
  TopologyHistoryInfo,
  TopologySummary,
} from "./summaries.ts";
import { StormTopology } from "./topology.ts";
import { GetInfoOptions, TopologyInfo } from "./topology-info.ts";

const name = required(1, string);
const id = required(1, string);
const key = required(1, string);
const session = required(1, string);
const location = required(1, string);
const chunk = required(2, binary);

const guarded = [AuthorizationException];
const aliveExceptions = [NotAliveException, AuthorizationException];
const validated = [NotAliveException, InvalidTopologyException, AuthorizationException];
const stored = [AuthorizationException, KeyNotFoundException];

const submission = {
  name,
  uploadedJarLocation: required(2, string),
  jsonConf: required(3, string),
  topology: required(4, StormTopology),
};
const submitted = [AlreadyAliveException, InvalidTopologyException, AuthorizationException];
const infoOptions = required(2, GetInfoOptions);

const topologies = {
  submitTopology: method(submission, voidType, submitted),
  submitTopologyWithOpts: method({ ...submission, options: required(5, SubmitOptions) }, voidType, submitted),
  killTopology: method({ name }, voidType, aliveExceptions),
  killTopologyWithOpts: method({ name, options: optional(2, KillOptions) }, voidType, aliveExceptions),
  activate: method({ name }, voidType, aliveExceptions),
  deactivate: method({ name }, voidType, aliveExceptions),
  rebalance: method({ name, options: required(2, RebalanceOptions) }, voidType, validated),
  setLogConfig: method({ name, config: required(2, LogConfig) }, voidType),
  getLogConfig: method({ name }, LogConfig),
  debug: method(
    { name, component: optional(2, string), enable: required(3, bool), samplingPercentage: required(4, double) },
    voidType,
    aliveExceptions,
  ),
  setWorkerProfiler: method({ id, profileRequest: required(2, ProfileRequest) }, voidType),
  getComponentPendingProfileActions: method(
    { id, component_id: required(2, string), action: required(3, ProfileAction) },
    list(ProfileRequest),
  ),
  uploadNewCredentials: method({ name, creds: required(2, Credentials) }, voidType, validated),
};

/** storm-lab's own methods, which deactivate a topology with a lease. Storm's nimbus answers with UNKNOWN_METHOD. */
const drains = {
  beginDrain: method({ id }, voidType),
  renewDrain: method({ id }, voidType),
  endDrain: method({ id }, voidType),
};

const blobs = {
  beginCreateBlob: method({ key, meta: required(2, SettableBlobMeta) }, string, [
    AuthorizationException,
    KeyAlreadyExistsException,
  ]),
  beginUpdateBlob: method({ key }, string, stored),
  uploadBlobChunk: method({ session, chunk }, voidType, guarded),
  finishBlobUpload: method({ session }, voidType, guarded),
  cancelBlobUpload: method({ session }, voidType, guarded),
  getBlobMeta: method({ key }, ReadableBlobMeta, stored),
  setBlobMeta: method({ key, meta: required(2, SettableBlobMeta) }, voidType, stored),
  beginBlobDownload: method({ key }, BeginDownloadResult, stored),
  downloadBlobChunk: method({ session }, binary, guarded),
  deleteBlob: method({ key }, voidType, [AuthorizationException, KeyNotFoundException, IllegalStateException]),
  listBlobs: method({ session }, ListBlobsResult),
  getBlobReplication: method({ key }, i32, stored),
  updateBlobReplication: method({ key, replication: required(2, i32) }, i32, stored),
  createStateInZookeeper: method({ key }, voidType),
  beginFileUpload: method({}, string, guarded),
  uploadChunk: method({ location, chunk }, voidType, guarded),
  finishFileUpload: method({ location }, voidType, guarded),
  downloadChunk: method({ id }, binary, guarded),
};

/**
 * Some arguments are optional: Storm's UI selects a supervisor by id or by host, and omits the user to get all users.
 */
const queries = {
  getNimbusConf: method({}, string, guarded),
  getClusterInfo: method({}, ClusterSummary, guarded),
  getTopologySummaries: method({}, list(TopologySummary), guarded),
  getTopologySummaryByName: method({ name }, TopologySummary, aliveExceptions),
  getTopologySummary: method({ id }, TopologySummary, aliveExceptions),
  getLeader: method({}, NimbusSummary, guarded),
  isTopologyNameAllowed: method({ name }, bool, guarded),
  getTopologyInfoByName: method({ name }, TopologyInfo, aliveExceptions),
  getTopologyInfo: method({ id }, TopologyInfo, aliveExceptions),
  getTopologyInfoByNameWithOpts: method({ name, options: infoOptions }, TopologyInfo, aliveExceptions),
  getTopologyInfoWithOpts: method({ id, options: infoOptions }, TopologyInfo, aliveExceptions),
  getTopologyPageInfo: method(
    { id, window: required(2, string), is_include_sys: required(3, bool) },
    TopologyPageInfo,
    aliveExceptions,
  ),
  getSupervisorPageInfo: method(
    { id: optional(1, string), host: optional(2, string), is_include_sys: required(3, bool) },
    SupervisorPageInfo,
    aliveExceptions,
  ),
  getComponentPageInfo: method(
    {
      topology_id: required(1, string),
      component_id: required(2, string),
      window: required(3, string),
      is_include_sys: required(4, bool),
    },
    ComponentPageInfo,
    aliveExceptions,
  ),
  getTopologyConf: method({ id }, string, aliveExceptions),
  getTopology: method({ id }, StormTopology, aliveExceptions),
  getUserTopology: method({ id }, StormTopology, aliveExceptions),
  getTopologyHistory: method({ user: optional(1, string) }, TopologyHistoryInfo, guarded),
  getOwnerResourceSummaries: method({ owner: optional(1, string) }, list(OwnerResourceSummary), guarded),
};

const workers = {
  getSupervisorAssignments: method({ node: required(1, string) }, SupervisorAssignments, guarded),
  sendSupervisorWorkerHeartbeats: method({ heartbeats: required(1, SupervisorWorkerHeartbeats) }, voidType, guarded),
  /** `heatbeat` is Storm's spelling. */
  sendSupervisorWorkerHeartbeat: method({ heatbeat: required(1, SupervisorWorkerHeartbeat) }, voidType, [
    AuthorizationException,
    NotAliveException,
  ]),
  processWorkerMetrics: method({ metrics: required(1, WorkerMetrics) }, voidType),
  isRemoteBlobExists: method({ blobKey: required(1, string) }, bool, guarded),
};

export const Nimbus = service("Nimbus", {
  ...topologies,
  ...drains,
  ...blobs,
  ...queries,
  ...workers,
  ...nimbusResults,
});
