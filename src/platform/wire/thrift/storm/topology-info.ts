/** A topology as its executors report it: getTopologyInfo and its variants. */
import { list, map } from "../containers.ts";
import { optional, required, struct } from "../struct.ts";
import { bool, double, enumeration, i32, i64, string, type TypeOf } from "../types.ts";
import { ExecutorInfo, ExecutorStats } from "./executor-stats.ts";
import { memoryAndCpu, scheduling } from "./resources.ts";

export const ErrorInfo = struct("ErrorInfo", {
  error: required(1, string),
  error_time_secs: required(2, i32),
  host: optional(3, string),
  port: optional(4, i32),
  /**
   * storm-lab only. `batch`: the user's code has failed a batch of Trident. `lasting`: the error cannot heal.
   * `missing-blob`: nimbus lacks a blob that a supervisor has asked for. `download`: any other failed download.
   */
  kind: optional(1000, enumeration({ batch: 1, lasting: 2, "missing-blob": 3, download: 4 })),
  /** storm-lab only: the headline of one of its own errors in Chinese. `error` is always in English. */
  headline_zh: optional(1001, string),
});
export type ErrorInfo = TypeOf<typeof ErrorInfo>;

/** storm-lab only: a count of lost data. `Loss` of the module `topology` explains the fields. */
export const LossInfo = struct("LossInfo", {
  kind: required(1, enumeration({ "late-tuples": 1, "deleted-records": 2 })),
  count: required(2, i64),
  component: optional(3, string),
  batch: optional(4, struct("BatchLoss", { txid: required(1, i64), count: required(2, i64) })),
  ranges: optional(5, list(struct("LostRange", { from: required(1, i64), to: required(2, i64) }))),
  /** When the count last changed, in Unix seconds. */
  time_secs: optional(6, i32),
  jump: optional(7, struct("TimestampJump", { aheadMs: required(1, double), lateMs: required(2, double) })),
});
export type LossInfo = TypeOf<typeof LossInfo>;

export const ExecutorSummary = struct("ExecutorSummary", {
  executor_info: required(1, ExecutorInfo),
  component_id: required(2, string),
  host: required(3, string),
  port: required(4, i32),
  uptime_secs: required(5, i32),
  stats: optional(7, ExecutorStats),
  /** storm-lab only: the seconds since the worker has reported `uptime_secs` and `stats`. */
  report_age_secs: optional(1000, i32),
});
export type ExecutorSummary = TypeOf<typeof ExecutorSummary>;

export const DebugOptions = struct("DebugOptions", {
  enable: optional(1, bool),
  samplingpct: optional(2, double),
});
export type DebugOptions = TypeOf<typeof DebugOptions>;

export const TopologyInfo = struct("TopologyInfo", {
  id: required(1, string),
  name: required(2, string),
  uptime_secs: required(3, i32),
  executors: required(4, list(ExecutorSummary)),
  status: required(5, string),
  errors: required(6, map(string, list(ErrorInfo))),
  component_debug: optional(7, map(string, DebugOptions)),
  storm_version: optional(8, string),
  ...scheduling,
  ...memoryAndCpu,
  /** storm-lab only: the total lost data for each component and kind. Absent if nothing was lost. */
  losses: optional(1001, list(LossInfo)),
  /**
   * storm-lab only: nimbus's clock in Unix seconds, because a laptop's clock can differ greatly from its VMs' clocks.
   */
  now_secs: optional(1002, i32),
  /** storm-lab only: the seconds since this nimbus has last rebalanced the topology. */
  rebalance_age_secs: optional(1003, i32),
  /** storm-lab only: `topology.workers`, or the number that a rebalance has set. */
  wanted_workers: optional(1004, i32),
  /** storm-lab only: where Java workers have connected to services, as `parseRoute` reads it. Absent if nowhere. */
  routes: optional(1005, list(string)),
  /** storm-lab only: true if the topology runs in Java workers, and otherwise absent. */
  is_java: optional(1006, bool),
  /** storm-lab only: the blob keys of the library jars that this nimbus does not have. Absent if it has them all. */
  missing_dependencies: optional(1007, list(string)),
  /** storm-lab only: the seconds since this nimbus last became the leader. Absent if it never has. */
  leader_age_secs: optional(1008, i32),
});
export type TopologyInfo = TypeOf<typeof TopologyInfo>;

export const NumErrorsChoice = enumeration({ ALL: 0, NONE: 1, ONE: 2 });
export type NumErrorsChoice = TypeOf<typeof NumErrorsChoice>;

export const GetInfoOptions = struct("GetInfoOptions", {
  num_err_choice: optional(1, NumErrorsChoice),
});
