/**
 * Submits a topology so that each of its states is consistent with its source positions. All checks run before the old
 * topology stops.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import { awaitStateQuery } from "../../health/index.ts";
import { parseEntries, type SavepointFile } from "../../savepoint/index.ts";
import {
  isResized,
  listSpoutsWithoutPosition,
  type RecordHeader,
  readWindowShape,
  type StateSpec,
  toSqliteFileKey,
} from "../../stateful/identity/index.ts";
import { type Conf, hidePassword, isSameMachine, isWindowed, stateKeys } from "../../topology/index.ts";
import {
  clearLastingErrors,
  isFileOfTopology,
  type LastingRecords,
  markStateReset,
  readLastingRecords,
} from "../../topology/states.ts";
import type { StateAccess, StateOutcome, SubmitContext } from "../context.ts";
import { findMissingStates } from "../missing-state.ts";
import { type OverwrittenRows, overwrittenRowsError } from "../overwritten-rows.ts";
import { createEmptySavepoint } from "../savepoint/empty-savepoint.ts";
import type { RestoredTopology } from "../savepoint/fit.ts";
import { Restore, requireUnsharedStreams } from "../savepoint/restore.ts";
import { forgetUnfinishedRestore, unfinishedRestoreError } from "../savepoint/unfinished-restore.ts";
import type { SubmittedStates } from "../state-notice.ts";
import { carryOver, findCarryOverFile } from "./carry-over.ts";
import {
  decideStates,
  listDroppedStates,
  listShrunkWindows,
  listWindowLosses,
  type StateDecision,
  toLoss,
} from "./decide.ts";
import {
  inactiveLossError,
  inactiveResetError,
  noSupervisorError,
  perTaskWindows,
  releasedTuples,
  type StateLoss,
  stateLossError,
} from "./errors.ts";
import { type Inspection, inspectStates } from "./inspect.ts";
import { requireSourceFiles } from "./probe-hosts.ts";
import { readStateRecords } from "./records.ts";

export interface StateSubmission {
  readonly topology: RestoredTopology;
  readonly isApache: boolean;
  readonly isFresh: boolean;
  readonly isInactive: boolean;
  readonly acceptsLoss: boolean;
  readonly from: SavepointFile | undefined;
  /** See `Provision`. */
  readonly overwritten: OverwrittenRows | null;
  /** Uploads the code, and returns the function that replaces the old topology. `conf` is the topology's conf. */
  upload(conf: Conf): Promise<Send>;
}

/**
 * Submits the topology. If `restore` is given, submits it inactive and fresh, with the restore's conf.
 * `checkDrained` can still reject the submit after the old topology has been drained.
 */
export type Send = (restore: Restore | null, checkDrained?: () => Promise<void>) => Promise<void>;

interface Submit extends StateSubmission {
  readonly context: SubmitContext;
  readonly access: StateAccess;
  readonly inspection: Inspection;
  /** The znodes of the saved windows that the topology cannot continue, by bolt id. Draining may add to them. */
  readonly unfitWindows: Map<string, string>;
}

/**
 * Throws SL-STATE-MISMATCH, SL-STATE-LOSS, SL-DATA-ELSEWHERE, SL-WINDOW-LIMIT, and the errors of databases, savepoints
 * and `upload`.
 */
export async function submitWithStates(context: SubmitContext, submission: StateSubmission): Promise<SubmittedStates> {
  const { name, conf } = submission.topology;
  const access = context.states;
  if (access === undefined) {
    const send = await submission.upload(conf);
    await send(null);
    return { ...toOutcome("continued", [], []), missing: [], started: null };
  }
  const inspection = await inspectStates(context, access, submission.topology, submission.isApache);
  for (const { databaseError } of inspection.states) if (databaseError !== undefined) throw databaseError;
  // A window that exceeds a limit would stop its worker at each start.
  for (const component of inspection.components) if (isWindowed(component.conf)) readWindowShape(component.conf);
  if (inspection.records === null && inspection.states.length > 0) context.onEvent({ type: "statesUnchecked", name });
  const submit = {
    ...submission,
    topology: { ...submission.topology, conf: inspection.conf },
    context,
    access,
    inspection,
    unfitWindows: new Map(inspection.records?.unfitWindows),
  };
  const { transactional } = access.savepoints;
  const lasting = submit.isFresh || submit.from !== undefined ? await tryReadLasting(access, name) : null;
  const outcome = submit.from === undefined ? await submitWithoutFile(submit) : await restoreFile(submit, submit.from);
  if (lasting !== null) {
    await clearLastingErrors(transactional, name, lasting);
    await markStateReset(transactional, (await context.client.calls.getTopologySummaryByName({ name })).id);
  }
  // Delete the identities of dropped states, so that they are rejected if a later topology adds them back.
  for (const { node } of listDroppedStates(inspection)) await transactional.remove(node);
  for (const node of submit.unfitWindows.values()) await transactional.remove(node);
  const kept = inspection.states
    .map(({ state }) => state)
    .filter((state) => outcome.states.some((each) => each.name === state.name));
  const spouts = listSpoutsWithoutPosition(kept, inspection.components);
  if (spouts.length > 0) context.onEvent({ type: "positionUnknown", spouts });
  const files = (inspection.records?.files ?? []).filter((file) => isFileOfTopology(file, name));
  const earlier = { files: outcome.start === "continued" ? files : [], supervisorHosts: inspection.placement.hosts };
  const missing = findMissingStates(earlier, inspection, inspection.conf, submit.isFresh);
  return { ...outcome, missing, started: inspection.records?.started ?? null };
}

/** Best effort, because ZooKeeper may be unreachable. Lasting errors then remain until they are acknowledged. */
function tryReadLasting({ savepoints }: StateAccess, name: string): Promise<LastingRecords | null> {
  return awaitStateQuery(savepoints.runtime, readLastingRecords(savepoints.transactional, name));
}

async function restoreFile(submit: Submit, file: SavepointFile): Promise<StateOutcome> {
  const restore = await prepareRestore(submit, file);
  requireRowsKept(submit);
  const findSection = ({ name }: StateSpec) =>
    file.sections.find((each) => each.kind === "trident" && each.name === name);
  const losses = listShrunkWindows(submit.inspection.states, (state) => findSection(state)?.tasks);
  requireConsent(submit, losses, perTaskWindows);
  const components = restore.unsavedComponents;
  if (components.length > 0) submit.context.onEvent({ type: "notInSavepoint", components });
  const send = await submit.upload(submit.topology.conf);
  await restore.run(() => send(restore));
  return toOutcome("restored", listRestored(submit, restore), losses);
}

async function submitWithoutFile(submit: Submit): Promise<StateOutcome> {
  const { access, inspection, topology, isFresh } = submit;
  const isUnfinished = inspection.records?.hasUnfinishedRestore === true;
  if (isUnfinished && !isFresh)
    throw unfinishedRestoreError(topology.name, await findCarryOverFile(access, topology.name));
  if (inspection.hasDatabaseStream) await requireUnsharedStreams(access.savepoints, topology);
  const decision = decideStates(inspection, submit);
  requireConsent(submit, decision.losses, decision.why);
  if (decision.action === "reset") return reset(submit, decision);
  if (resumesReading(submit)) requireRowsKept(submit);
  const hasMemoryState = decision.inMemory.length > 0;
  if (hasMemoryState && submit.isInactive && !submit.acceptsLoss)
    throw inactiveLossError(topology.name, decision.inMemory);
  const send = await submit.upload(topology.conf);
  if (hasMemoryState && !submit.isInactive) {
    const carried = await carryOver(submit.context, access, {
      name: topology.name,
      prepare: (file) => prepareRestore(submit, file),
      send,
    });
    if (carried instanceof Restore) return toOutcome("restored", listRestored(submit, carried), decision.losses);
    requireConsent(submit, decision.inMemory, carried);
  }
  const losses = [...decision.losses, ...decision.inMemory];
  await send(null, async () => {
    const added = await findNewUnfitWindows(submit);
    requireConsent(submit, added, added.some(({ kind }) => kind === "resized") ? releasedTuples : decision.why);
    losses.push(...added);
  });
  if (isUnfinished) await forgetUnfinishedRestore(access.savepoints, topology.name);
  return toOutcome("continued", decision.continuing, losses);
}

/** Returns the losses among the windows that were saved after the inspection. */
async function findNewUnfitWindows({ access, inspection, topology, unfitWindows }: Submit): Promise<StateLoss[]> {
  if (inspection.records === null) return [];
  const records = await readStateRecords(access.savepoints.transactional, topology);
  const added = [...records.unfitWindows].filter(([boltId]) => !unfitWindows.has(boltId));
  for (const [boltId, node] of added) unfitWindows.set(boltId, node);
  const known = inspection.records.resizedWindows;
  const resized = records.resizedWindows.filter((boltId) => !known.includes(boltId));
  return [...listWindowLosses("windows", new Map(added).keys()), ...listWindowLosses("resized", resized)];
}

/** Resets the states and positions by restoring an empty savepoint. */
async function reset(submit: Submit, { losses }: StateDecision): Promise<StateOutcome> {
  if (submit.isInactive) throw inactiveResetError();
  const restore = await prepareRestore(
    submit,
    createEmptySavepoint(submit.topology.name, submit.inspection.components),
  );
  const send = await submit.upload(submit.topology.conf);
  await restore.run(() => send(restore));
  return toOutcome("reset", [], losses);
}

/** Checks everything that the tasks will need to load the savepoint. */
async function prepareRestore(submit: Submit, file: SavepointFile): Promise<Restore> {
  const { context, access, inspection, topology, acceptsLoss } = submit;
  const restore = await Restore.prepare(access.savepoints, file, topology);
  requireConsent(submit, listWindowLosses("resized", await findResizedBolts(file, inspection)), releasedTuples);
  requireHosts(inspection);
  for (const { state, hostError } of inspection.states)
    if (hostError !== undefined && !acceptsLoss)
      throw stateLossError(topology.name, [toLoss("untried", state)], hostError.messages.what);
  await requireSourceFiles(access.probe, inspection.placement, inspection.components, await listSavedHosts(file));
  const components = restore.dividedComponents;
  if (components.length > 0) context.onEvent({ type: "stateDivided", components });
  return restore;
}

async function findResizedBolts(file: SavepointFile, { components }: Inspection): Promise<Set<string>> {
  const boltIds = new Set<string>();
  for (const [index, { kind, component }] of file.sections.entries()) {
    if (kind !== "window") continue;
    for await (const entries of parseEntries(file.readSection(index)))
      if (entries.some(([header]) => isResized(JSON.parse(header) as RecordHeader, components, component)))
        boltIds.add(component);
  }
  return boltIds;
}

function requireHosts({ name, placement, states, records }: Inspection): void {
  const { hosts, chosenHost } = placement;
  if (hosts.length === 0) throw noSupervisorError(placement, null);
  const keys = states.map(({ state }) => (state.database === null ? null : toSqliteFileKey(state.database, name)));
  const fileHosts = (records?.files ?? []).filter(({ key }) => keys.includes(key)).map(({ host }) => host);
  for (const needed of chosenHost === null ? fileHosts : [chosenHost])
    if (!hosts.some((host) => isSameMachine(host, needed))) throw noSupervisorError(placement, needed);
}

/** Returns the hosts that have read the files whose positions the savepoint holds. */
async function listSavedHosts(file: SavepointFile): Promise<string[]> {
  const hosts = new Set<string | undefined>();
  for (const [index, { kind }] of file.sections.entries()) {
    if (kind !== "files") continue;
    for await (const entries of parseEntries(file.readSection(index)))
      for (const [, value] of entries) hosts.add((JSON.parse(value) as { readonly host?: string }).host);
  }
  return [...hosts].filter((host) => host !== undefined);
}

function resumesReading({ isFresh, inspection }: Submit): boolean {
  const { hasDatabaseStream, records, components, positions } = inspection;
  if (isFresh && !hasDatabaseStream) return false;
  // A consumer group may also have offsets from a local run or from another topology.
  if (components.some(({ conf }) => conf[stateKeys.kind] === "kafka")) return true;
  return records === null ? positions.length > 0 : records.started.size > 0;
}

function requireRowsKept({ overwritten, inspection: { hasDatabaseStream, states } }: Submit): void {
  if (overwritten === null) return;
  if (!hasDatabaseStream) throw overwrittenRowsError(overwritten, "fresh");
  throw overwrittenRowsError(overwritten, states.some(({ state }) => state.database !== null) ? "reset" : "rename");
}

function requireConsent({ topology, acceptsLoss }: Submit, losses: readonly StateLoss[], why: Text): void {
  if (losses.length > 0 && !acceptsLoss) throw stateLossError(topology.name, losses, why);
}

function listRestored({ inspection }: Submit, restore: Restore): StateSpec[] {
  return inspection.states.map(({ state }) => state).filter((state) => restore.hasState(state));
}

function toOutcome(
  start: StateOutcome["start"],
  states: readonly StateSpec[],
  losses: readonly StateLoss[],
): StateOutcome {
  return { start, states: states.map(({ name, database }) => ({ name, database: hidePassword(database) })), losses };
}
