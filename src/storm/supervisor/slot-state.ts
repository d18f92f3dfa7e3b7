/**
 * Decides what a slot does next: a pure function of its state and the facts. Source: Storm's Slot (SlotState and its
 * transitions), 2.8. States that only Storm's blob cache needs are omitted.
 */
import { assertNever } from "../../platform/base/index.ts";
import type { LocalAssignment } from "../../platform/wire/thrift/index.ts";

export type SlotState =
  | { readonly name: "EMPTY" }
  /** The topology's code is being downloaded. */
  | { readonly name: "WAITING_FOR_BLOB_LOCALIZATION"; readonly assignment: LocalAssignment }
  | { readonly name: "WAITING_FOR_WORKER_START"; readonly worker: SlotWorker }
  | { readonly name: "RUNNING"; readonly worker: SlotWorker }
  /** The worker is being stopped. In KILL_AND_RELAUNCH, a new worker is launched afterwards. */
  | {
      readonly name: "KILL" | "KILL_AND_RELAUNCH";
      readonly worker: SlotWorker;
      readonly sinceMs: number;
      /** True if SIGKILL was sent, too. */
      readonly forced: boolean;
    };

export interface SlotWorker {
  readonly workerId: string;
  readonly assignment: LocalAssignment;
  /** When the worker was launched, or adopted after a supervisor restart. */
  readonly sinceMs: number;
}

/** The names of Storm's Slot.KillReason in its metrics. */
export type KillReason = "assignment-changed" | "blob-changed" | "hb-timeout" | "process-exit";

/** The inputs of the slot's state machine. */
export interface SlotFacts {
  readonly nowMs: number;
  /** The assignment that the slot should run, or null if it should be empty. */
  readonly desired: LocalAssignment | null;
  /** The download status of the desired topology's code. */
  readonly code: "absent" | "downloading" | "present";
  /** True if the slot's worker runs. */
  readonly alive: boolean;
  /** The age of the worker's newest heartbeat, or null if there is none yet. */
  readonly heartbeatAgeMs: number | null;
  /** The heartbeat timeout, which the topology may override. */
  readonly heartbeatAgeMsMax: number;
  /** True if the topology's conf or code has changed since the worker was launched. */
  readonly isStale: boolean;
  /** The earliest time of the next launch. */
  readonly notBeforeMs: number;
}

export interface SlotTimes {
  readonly startTimeoutMs: number;
  /** The time between SIGTERM and SIGKILL. */
  readonly shutdownMs: number;
}

export type SlotAction =
  | { readonly operation: "fetch code"; readonly assignment: LocalAssignment }
  | { readonly operation: "launch"; readonly assignment: LocalAssignment }
  | { readonly operation: "terminate"; readonly worker: SlotWorker; readonly reason: KillReason; readonly why: string }
  | { readonly operation: "kill"; readonly worker: SlotWorker }
  /** The worker's process has exited, so its files can be removed. */
  | { readonly operation: "cleanUp"; readonly worker: SlotWorker; readonly failed: boolean };

export interface SlotStep {
  readonly state: SlotState;
  readonly actions: readonly SlotAction[];
}

/**
 * Returns the next step. The same state without actions means that there is nothing to do now.
 * After a `launch`, the caller sets the state WAITING_FOR_WORKER_START.
 */
export function nextStep(state: SlotState, facts: SlotFacts, times: SlotTimes): SlotStep {
  switch (state.name) {
    case "EMPTY":
      return handleEmpty(facts);
    case "WAITING_FOR_BLOB_LOCALIZATION":
      return handleLocalization(state, facts);
    case "WAITING_FOR_WORKER_START":
      return handleStart(state.worker, facts, times);
    case "RUNNING":
      return handleRunning(state.worker, facts);
    case "KILL":
    case "KILL_AND_RELAUNCH":
      return handleKill(state, facts, times);
    default:
      return assertNever(state);
  }
}

/** True for the same topology with the same executors in any order. */
export function isEquivalent(a: LocalAssignment, b: LocalAssignment): boolean {
  return a.topology_id === b.topology_id && formatExecutors(a) === formatExecutors(b);
}

function formatExecutors({ executors }: LocalAssignment): string {
  return executors
    .map(({ task_start, task_end }) => `${task_start}-${task_end}`)
    .sort()
    .join(" ");
}

const empty: SlotState = { name: "EMPTY" };

function handleEmpty(facts: SlotFacts): SlotStep {
  if (facts.desired === null) return { state: empty, actions: [] };
  return startLocalization(facts.desired, facts);
}

function startLocalization(assignment: LocalAssignment, facts: SlotFacts): SlotStep {
  if (facts.code === "present") return startLaunch(assignment, facts);
  const state: SlotState = { name: "WAITING_FOR_BLOB_LOCALIZATION", assignment };
  const fetches = facts.code === "absent" && facts.nowMs >= facts.notBeforeMs;
  return { state, actions: fetches ? [{ operation: "fetch code", assignment }] : [] };
}

function startLaunch(assignment: LocalAssignment, facts: SlotFacts): SlotStep {
  const state: SlotState = { name: "WAITING_FOR_BLOB_LOCALIZATION", assignment };
  return { state, actions: facts.nowMs >= facts.notBeforeMs ? [{ operation: "launch", assignment }] : [] };
}

function handleLocalization(
  state: Extract<SlotState, { name: "WAITING_FOR_BLOB_LOCALIZATION" }>,
  facts: SlotFacts,
): SlotStep {
  const { desired } = facts;
  if (desired === null) return { state: empty, actions: [] };
  return startLocalization(isEquivalent(desired, state.assignment) ? state.assignment : desired, facts);
}

function handleStart(worker: SlotWorker, facts: SlotFacts, times: SlotTimes): SlotStep {
  const ended = findKillStep(worker, facts);
  if (ended !== null) return ended;
  if (facts.isStale) return startKill("KILL_AND_RELAUNCH", worker, facts, stale);
  if (facts.heartbeatAgeMs !== null) return { state: { name: "RUNNING", worker }, actions: [] };
  if (facts.nowMs - worker.sinceMs <= times.startTimeoutMs)
    return { state: { name: "WAITING_FOR_WORKER_START", worker }, actions: [] };
  const why = `it sent no heartbeat within ${times.startTimeoutMs / 1000} s of starting`;
  return startKill("KILL_AND_RELAUNCH", worker, facts, { reason: "hb-timeout", why });
}

function handleRunning(worker: SlotWorker, facts: SlotFacts): SlotStep {
  const ended = findKillStep(worker, facts);
  if (ended !== null) return ended;
  if (facts.isStale) return startKill("KILL_AND_RELAUNCH", worker, facts, stale);
  const ageMs = facts.heartbeatAgeMs ?? facts.nowMs - worker.sinceMs;
  if (ageMs <= facts.heartbeatAgeMsMax) return { state: { name: "RUNNING", worker }, actions: [] };
  const why = `its last heartbeat was ${Math.round(ageMs / 1000)} s old`;
  return startKill("KILL_AND_RELAUNCH", worker, facts, { reason: "hb-timeout", why });
}

interface KillCause {
  readonly reason: KillReason;
  readonly why: string;
}

/** Storm's KILL_BLOB_UPDATE. */
const stale: KillCause = { reason: "blob-changed", why: "the topology configuration or code changed" };

/** Returns the step that kills a dead or unwanted worker, or null if the worker should keep running. */
function findKillStep(worker: SlotWorker, facts: SlotFacts): SlotStep | null {
  const isStillAssigned = facts.desired !== null && isEquivalent(facts.desired, worker.assignment);
  if (!facts.alive) return { state: empty, actions: [{ operation: "cleanUp", worker, failed: isStillAssigned }] };
  if (isStillAssigned) return null;
  const why = facts.desired === null ? "its slot is no longer assigned" : "its slot has a new assignment";
  return startKill("KILL", worker, facts, { reason: "assignment-changed", why });
}

function startKill(
  name: "KILL" | "KILL_AND_RELAUNCH",
  worker: SlotWorker,
  { nowMs }: SlotFacts,
  cause: KillCause,
): SlotStep {
  return {
    state: { name, worker, sinceMs: nowMs, forced: false },
    actions: [{ operation: "terminate", worker, ...cause }],
  };
}

function handleKill(
  state: Extract<SlotState, { name: "KILL" | "KILL_AND_RELAUNCH" }>,
  facts: SlotFacts,
  times: SlotTimes,
): SlotStep {
  const { worker } = state;
  if (!facts.alive)
    return { state: empty, actions: [{ operation: "cleanUp", worker, failed: state.name === "KILL_AND_RELAUNCH" }] };
  if (state.forced || facts.nowMs - state.sinceMs < times.shutdownMs) return { state, actions: [] };
  return { state: { ...state, forced: true }, actions: [{ operation: "kill", worker }] };
}
