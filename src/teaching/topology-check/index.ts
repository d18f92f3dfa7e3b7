/** Finds out which guarantee a user's topology really has: runs it in parallel and under faults, and names the cause of each difference. */
export type { Cause, CheckReport, Finding, Guarantee, Outcome, PropertyName, PropertyResult, Verdict } from "./report.ts";
export type { ComponentNode, Fault, Runner, RunRecord, Scenario, TaskEvent, TopologyGraph } from "./runner.ts";
