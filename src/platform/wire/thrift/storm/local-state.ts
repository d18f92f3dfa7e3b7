/** The structs that supervisors, workers and nimbus keep in LocalState files on their own disks. */
import { list, map } from "../containers.ts";
import { optional, required, struct } from "../struct.ts";
import { binary, double, i32, i64, string, type TypeOf, widened } from "../types.ts";
import { WorkerResources } from "./cluster-state.ts";
import { ExecutorInfo } from "./executor-stats.ts";

/** `name` is the Java class of the struct in `bits`. */
export const ThriftSerializedObject = struct("ThriftSerializedObject", {
  name: required(1, string),
  bits: required(2, binary),
});
export type ThriftSerializedObject = TypeOf<typeof ThriftSerializedObject>;

/** The content of a whole LocalState file. */
export const LocalStateData = struct("LocalStateData", {
  serialized_parts: required(1, map(string, ThriftSerializedObject)),
});

export const LocalAssignment = struct("LocalAssignment", {
  topology_id: required(1, string),
  executors: required(2, list(ExecutorInfo)),
  resources: optional(3, WorkerResources),
  total_node_shared: optional(4, double),
  owner: optional(5, string),
});
export type LocalAssignment = TypeOf<typeof LocalAssignment>;

export const LSSupervisorId = struct("LSSupervisorId", { supervisor_id: required(1, string) });

/** Maps worker ids to ports. */
export const LSApprovedWorkers = struct("LSApprovedWorkers", { approved_workers: required(1, map(string, i32)) });

/** Maps ports to assignments. */
export const LSSupervisorAssignments = struct("LSSupervisorAssignments", {
  assignments: required(1, map(i32, LocalAssignment)),
});

export const LSWorkerHeartbeat = struct("LSWorkerHeartbeat", {
  time_secs: required(1, widened),
  topology_id: required(2, string),
  executors: required(3, list(ExecutorInfo)),
  port: required(4, i32),
});
export type LSWorkerHeartbeat = TypeOf<typeof LSWorkerHeartbeat>;

export const LSTopoHistory = struct("LSTopoHistory", {
  topology_id: required(1, string),
  time_stamp: required(2, i64),
  users: required(3, list(string)),
  groups: required(4, list(string)),
});
export type LSTopoHistory = TypeOf<typeof LSTopoHistory>;

export const LSTopoHistoryList = struct("LSTopoHistoryList", { topo_history: required(1, list(LSTopoHistory)) });
