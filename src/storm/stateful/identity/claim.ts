/** A task compares the two copies of its state's identity before it uses the state, and then updates both. */
import { dataFormats } from "../../../runtime/index.ts";
import { hidePassword, resolveStatePath, type SavedEntries, type SystemContext } from "../../topology/index.ts";
import type { StateStore } from "../state-store.ts";
import { compareIdentities, listGroups, listPositions, parseIdentity, type StateIdentity } from "./compare.ts";
import { type OpenedState, openSnapshot, withoutSnapshot } from "./memory-snapshot.ts";
import { clusterStateError, stateMismatchError } from "./mismatch-error.ts";
import { getIdentityPrefix, listStates, type StateSpec } from "./state-spec.ts";

/** Returns the states of the task's component. */
export function listOwnStates({ topologyName, components, thisComponentId, conf }: SystemContext): StateSpec[] {
  const resolved = components.map((each) => (each.id === thisComponentId ? { ...each, conf } : each));
  return listStates(topologyName, resolved).filter(({ component }) => component.id === thisComponentId);
}

/**
 * Verifies and records the state's identity. Call it before any other write. `store` is null for a state without a
 * database.
 * Throws SL-STATE-MISMATCH, and the errors of ZooKeeper and the database.
 */
export async function claimState(
  context: SystemContext,
  state: StateSpec,
  store: StateStore | null,
  generation: number,
): Promise<OpenedState> {
  const { transactional, topologyId, savepoints } = context;
  const own = createIdentity(context, state, generation);
  if (own.isLocal) return store === null ? withoutSnapshot : claimLocally(state, store, own);
  const path = resolveStatePath(context, state.identityPath);
  // Read ZooKeeper first. Tasks write the database first, so `stored` cannot then appear older than `recorded`.
  const recorded = parseIdentity(await transactional.get(path));
  const stored = await readStored(store, state);
  const isReplaced = savepoints.isRestoring(state.kind, state.kind === "trident" ? state.name : undefined);
  const isClaimed = stored?.topologyId === topologyId;
  if (!isReplaced) {
    const verdict = compareIdentities({ ...own, state, stored, recorded: isClaimed ? stored : recorded });
    if (verdict.outcome === "mismatch") throw stateMismatchError(context.topologyName, state, own.tasks, verdict);
  }
  // A worker of a replaced topology may start late. It must not overwrite the newer topology's identity.
  if (stored !== null && (stored.generation > generation || (!isClaimed && stored.previousId === topologyId)))
    return withoutSnapshot;
  // For a new state, first write a placeholder to ZooKeeper. Otherwise a crash after the database write would leave a
  // state that appears to have lost its source positions.
  if (recorded === null && store !== null && (stored === null || stored.generation < generation))
    await transactional.replace(path, null, JSON.stringify({ ...own, address: null, database: null }));
  const text = JSON.stringify({ ...own, previousId: isReplaced ? null : (recorded?.topologyId ?? topologyId) });
  if (!isClaimed) await store?.write(new Map([[state.identityKey, text]]));
  const isRecorded = recorded?.topologyId === topologyId && recorded.database === own.database;
  if (!isRecorded || recorded.isInZooKeeper !== own.isInZooKeeper) await transactional.set(path, text);
  return store === null ? openSnapshot(context, state, path, isReplaced) : withoutSnapshot;
}

/**
 * Records the identity in a local run. Such a run reads its sources from the start, so it empties a Trident state that
 * an earlier one has left. A bolt's state gets a new generation instead.
 */
async function claimLocally(state: StateSpec, store: StateStore, own: StateIdentity): Promise<OpenedState> {
  const stored = await readStored(store, state);
  if (stored?.isLocal === false) throw clusterStateError(state);
  const isClaimed = stored?.topologyId === own.topologyId;
  const previousId = isClaimed ? stored.previousId : (stored?.topologyId ?? null);
  if (!isClaimed) await store.write(new Map([[state.identityKey, JSON.stringify({ ...own, previousId })]]));
  if (state.kind === "bolt" || previousId === null) return withoutSnapshot;
  return { ...withoutSnapshot, initial: { txid: 0, isOwn: true, entries: listNothing() } };
}

async function* listNothing(): SavedEntries {}

/**
 * Returns the first generation that a local run may use for its bolts' states, which is past those of the earlier runs
 * whose input it reads again. Throws SL-STATE-MISMATCH if a cluster has bolt state under the same name.
 */
export async function findLocalGeneration(
  store: StateStore,
  { topologyName, topologyId }: Pick<SystemContext, "topologyName" | "topologyId">,
): Promise<number> {
  let generation = 0;
  for (const text of (await store.scan(getIdentityPrefix(topologyName))).values()) {
    const identity = parseIdentity(text);
    if (identity?.isLocal === false) throw clusterStateError(identity);
    if (identity === null || identity.topologyId === topologyId) continue;
    const isReadAgain = identity.positions.length > 0 || (identity.groups ?? []).length > 0;
    if (isReadAgain) generation = Math.max(generation, identity.generation + 1);
  }
  return generation;
}

async function readStored(store: StateStore | null, { identityKey }: StateSpec): Promise<StateIdentity | null> {
  return parseIdentity((await store?.get([identityKey]))?.[0]);
}

function createIdentity(context: SystemContext, state: StateSpec, generation: number): StateIdentity {
  return {
    format: dataFormats.state,
    name: state.name,
    topologyId: context.topologyId,
    previousId: null,
    isLocal: context.host === null,
    generation,
    address: hidePassword(state.address),
    database: hidePassword(state.database),
    ...(state.database === null && !state.isInMemory && { isInZooKeeper: true }),
    form: state.form,
    tasks: context.getComponentTasks(context.thisComponentId).length,
    positions: listPositions(state),
    groups: listGroups(state),
    groupings: state.groupings,
    shape: state.shape,
  };
}
