/**
 * Submits a topology so that each of its states is consistent with its source positions. The old topology is drained
 * first, so the decision sees all that it leaves, and it resumes if the submit goes no further.
 */
import { must } from "../../../platform/base/index.ts";
import { drainTopology } from "../../drain/index.ts";
import { awaitStateQuery } from "../../health/index.ts";
import type { SavepointFile } from "../../savepoint/index.ts";
import { forgetLoss, listSpoutsWithoutPosition, readWindowShape } from "../../stateful/identity/index.ts";
import {
  type Conf,
  type Consent,
  isWindowed,
  listKafkaSources,
  requireConsent,
  stateKeys,
  storesProgress,
} from "../../topology/index.ts";
import {
  clearLastingErrors,
  isFileOfTopology,
  isHostAway,
  markStateReset,
  readLastingRecords,
} from "../../topology/states.ts";
import type { StateAccess, StateNotice, SubmitContext } from "../context.ts";
import { type OverwrittenRows, overwrittenRowsError } from "../overwritten-rows.ts";
import type { Handover } from "../provision.ts";
import { createEmptySavepoint } from "../savepoint/empty-savepoint.ts";
import type { RestoredTopology } from "../savepoint/fit.ts";
import { forgetUnfinishedRestore, requireUnsharedStreams } from "../savepoint/restore.ts";
import { canGoBack, decideStart, type StartDecision } from "./decide.ts";
import { inactiveResetError, outdatedClusterError } from "./errors.ts";
import { createFreshConf } from "./fresh-conf.ts";
import { type Inspection, inspectStates } from "./inspect.ts";
import { listDroppedStates } from "./misfits.ts";
import { prepareRestore } from "./prepare-restore.ts";
import type { StateRecords } from "./records.ts";

export interface StateSubmission {
  readonly topology: RestoredTopology;
  /** The user's source texts. */
  readonly sources: readonly string[];
  readonly isApache: boolean;
  /** True if a topology of this name is to be killed. */
  readonly replaces: boolean;
  readonly isFresh: boolean;
  readonly isInactive: boolean;
  readonly consent: Consent;
  readonly from: SavepointFile | undefined;
  /** See `Provision`. */
  readonly overwritten: OverwrittenRows | null;
  /** Uploads the code, and returns the function that replaces the old topology. `conf` is the topology's conf. */
  upload(conf: Conf): Promise<Send>;
}

/** Submits the topology, with `added` in its conf. An interruption doesn't stop it. */
export type Send = (added: Conf, isInactive: boolean, handover: Handover) => Promise<void>;

interface Submit extends StateSubmission {
  readonly context: SubmitContext;
  readonly access: StateAccess;
  readonly inspection: Inspection;
}

/**
 * Returns what to tell the user, or null if there is nothing. Throws SL-STATE-MISMATCH, SL-STATE-LOSS,
 * SL-DATA-ELSEWHERE, SL-WINDOW-LIMIT, and the errors of databases, savepoints and `upload`.
 */
export async function submitWithStates(
  context: SubmitContext,
  submission: StateSubmission,
): Promise<StateNotice | null> {
  const { topology, isFresh, from } = submission;
  const { name } = topology;
  const access = context.states;
  if (access === undefined) return submitUnchecked(context, submission);
  const inspection = await inspectStates(context, access, submission);
  for (const { databaseError } of inspection.states) if (databaseError !== undefined) throw databaseError;
  // A window that exceeds a limit would stop its worker at each start.
  for (const component of inspection.components) if (isWindowed(component.conf)) readWindowShape(component.conf);
  const { inherited, progress, placement } = inspection;
  if (Object.keys(inherited).length > 0) context.onEvent({ type: "confInherited", name, conf: inherited });
  const submit = {
    ...submission,
    topology: { ...topology, conf: { ...inherited, ...topology.conf } },
    context,
    access,
    inspection,
  };
  if (progress === null && from === undefined) {
    if (inspection.states.length > 0) context.onEvent({ type: "statesUnchecked", name });
    if (storesProgress(inspection.components) && !isFresh) requireRowsKept(submit);
    return submitUnchecked(context, submit);
  }
  const { runtime, transactional } = access.savepoints;
  // Best effort, because ZooKeeper may be unreachable. Lasting errors then remain until they are acknowledged.
  const lasting = await awaitStateQuery(runtime, readLastingRecords(transactional, name));
  const notice = from === undefined ? await submitWithoutFile(submit) : await restoreFile(submit, from);
  if (lasting !== null && (isFresh || notice.start === "over" || notice.start === "restored")) {
    await clearLastingErrors(transactional, name, lasting);
    await markStateReset(transactional, (await context.client.calls.getTopologySummaryByName({ name })).id);
  }
  const followsFiles =
    placement.chosenHost === null && inspection.states.some(({ state }) => state.database?.startsWith("sqlite:"));
  const files = followsFiles ? (progress?.current.files ?? []) : [];
  for (const file of files.filter(
    (each) => isFileOfTopology(each, name) && isHostAway(each, placement.hosts) && !each.isLost,
  ))
    context.onEvent({ type: "hostAwaited", name, file, supervisorHosts: placement.hosts });
  return notice;
}

/** Nimbus drains the old topology, and the new tasks check their states themselves. */
async function submitUnchecked(context: SubmitContext, submission: StateSubmission): Promise<null> {
  const { topology, isApache, isFresh, isInactive, replaces } = submission;
  const send = await submission.upload(topology.conf);
  const continues = replaces && !isFresh;
  using lease = continues && isApache ? await drainTopology(context, topology.name) : null;
  const added = isFresh ? createFreshConf(context, isApache, { resetsOffsets: true }) : {};
  const keepsSomething = storesProgress(topology.description.components);
  await send(added, isInactive, { skipsDrain: isFresh, waitsForExit: lease !== null || (continues && keepsSomething) });
  return null;
}

async function restoreFile(submit: Submit, file: SavepointFile): Promise<StateNotice> {
  const restore = await prepareRestore(submit, file);
  requireRowsKept(submit);
  const components = restore.unsavedComponents;
  if (components.length > 0) submit.context.onEvent({ type: "notInSavepoint", components });
  const send = await submit.upload(submit.topology.conf);
  const added = { ...createFreshConf(submit.context, submit.isApache), ...restore.conf };
  await restore.run(() => send(added, true, { skipsDrain: true, waitsForExit: submit.inspection.hasDatabaseStream }));
  return { start: "restored" };
}

async function submitWithoutFile(first: Submit): Promise<StateNotice> {
  const { context, access, topology, replaces, isFresh } = first;
  const { savepoints } = access;
  const { hasDatabaseStream, isOutdated, progress } = first.inspection;
  if (isOutdated && !isFresh && (progress?.current.components.length ?? 0) > 0)
    throw outdatedClusterError(topology.name);
  if (hasDatabaseStream) await requireUnsharedStreams(savepoints, topology);
  const send = await first.upload(topology.conf);
  const mayContinue = replaces && (!isFresh || hasDatabaseStream);
  using lease = mayContinue ? await drainTopology({ ...context, savepoints }, topology.name) : null;
  try {
    const submit = mayContinue ? { ...first, inspection: await inspectStates(context, access, first) } : first;
    return await start(submit, send, { skipsDrain: true, waitsForExit: mayContinue });
  } catch (error) {
    // Best effort: the old topology may be gone, and the lease lapses anyway.
    await lease?.release().catch(() => {});
    throw error;
  }
}

async function start(submit: Submit, send: Send, handover: Handover): Promise<StateNotice> {
  const { context, access, inspection, topology, isApache, isFresh, isInactive, consent } = submit;
  const progress = must(inspection.progress, "the stored progress");
  // Apache's nimbus knows nothing of generations, so there is no way back.
  const stored = isApache ? { ...progress, previous: null } : progress;
  const decision = decideStart(inspection, stored, { isFresh, acceptsLoss: consent.isGiven });
  if (decision.question !== null) await requireConsent(consent, decision.question);
  if (decision.start === "over" && inspection.hasDatabaseStream) {
    if (isInactive) throw inactiveResetError();
    const restore = await prepareRestore(submit, createEmptySavepoint(topology.name, inspection.components));
    await restore.run(() =>
      send({ ...createFreshConf(context, isApache, { resetsOffsets: true }), ...restore.conf }, true, handover),
    );
  } else if (decision.start === "over") {
    const kept = isFresh || progress.current.hasUnfinishedRestore ? {} : { [stateKeys.previous]: "keep" };
    await send({ ...createFreshConf(context, isApache, { resetsOffsets: true }), ...kept }, isInactive, handover);
  } else {
    if (progress.current.started.size > 0 || listKafkaSources(inspection.components).length > 0)
      requireRowsKept(submit);
    if (decision.misfits.length > 0) await abandonMisfits(submit, progress.current);
    const added = {
      first: createFreshConf(context, isApache),
      previous: { [stateKeys.previous]: "resume" },
      current: {},
    };
    await send(added[decision.start], isInactive, handover);
  }
  if (progress.current.hasUnfinishedRestore) await forgetUnfinishedRestore(access.savepoints, topology.name);
  return toNotice(
    submit,
    decision,
    decision.start === "previous" ? (stored.previous ?? stored.current) : stored.current,
  );
}

/** Removes what the user has agreed to continue without, so that no later topology takes it for current. */
async function abandonMisfits({ access, inspection }: Submit, records: StateRecords): Promise<void> {
  const { transactional } = access.savepoints;
  for (const { node, isLost } of records.states.values()) if (isLost) await forgetLoss(transactional, node);
  for (const { node } of listDroppedStates(inspection, records)) await transactional.remove(node);
  for (const node of records.unfitWindows.values()) await transactional.remove(node);
}

function toNotice(
  { inspection, isApache, isFresh }: Submit,
  { start, misfits }: StartDecision,
  records: StateRecords,
): StateNotice {
  const isWhole = misfits.every(({ kind }) => kind !== "lost") && !records.hasUnfinishedRestore;
  if (start === "over")
    return { start, why: misfits[0]?.why ?? null, canGoBack: isWhole && !isApache && canGoBack(inspection) };
  const isFirst = start === "first";
  const states = inspection.states.flatMap(({ state, stored }) =>
    stored != null || records.states.has(state.identityPath) ? [state] : [],
  );
  return {
    start: isFirst ? "current" : start,
    resumed: isFirst ? [] : [...new Set([...records.started, ...states.map(({ name }) => name)])],
    hasRunBefore: records.components.length > 0,
    ignoresFresh: isFresh,
    spoutsWithoutPosition: listSpoutsWithoutPosition(states, inspection.components),
    losses: misfits.map(({ why }) => why),
  };
}

/** Call it if the sources may resume. */
function requireRowsKept({ overwritten, inspection: { hasDatabaseStream, states } }: Submit): void {
  if (overwritten === null) return;
  if (!hasDatabaseStream) throw overwrittenRowsError(overwritten, "fresh");
  throw overwrittenRowsError(overwritten, states.some(({ state }) => state.database !== null) ? "reset" : "rename");
}
