/** This module's exports in the `storm-lab` package. It imports little, because every worker loads it. */
export type { CheckOptions } from "./check-options.ts";
export { type CheckTopologyOptions, checkTopology } from "./check-topology.ts";
export type {
  Cause,
  CheckReport,
  CheckVerdict,
  ComparedResult,
  Finding,
  Guarantee,
  Outcome,
  PropertyName,
  PropertyResult,
} from "./report.ts";
export type { DrpcCall } from "./runner.ts";
