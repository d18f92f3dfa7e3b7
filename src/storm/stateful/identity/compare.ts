/**
 * Decides whether a state is consistent with the positions of its sources. This code is pure.
 *
 * Suppose a word count has read 100 lines. ZooKeeper has the position, line 100, and a database has the counts. If only
 * the counts are deleted, 100 lines are lost. If only the position is deleted, they are counted twice. So a state has
 * an identity, with one copy beside each half: `recorded` in ZooKeeper, and `stored` in the database. Below, wc-1 and
 * wc-2 are the ids of two submits of that topology:
 *
 * | what has happened                         | recorded | stored               | verdict     |
 * |-------------------------------------------|----------|----------------------|-------------|
 * | nothing yet                               | none     | none                 | empty       |
 * | wc-1 has run                              | wc-1     | wc-1                 | continues   |
 * | a task of wc-2 died between its writes    | wc-1     | wc-2, previous wc-1  | continues   |
 * | the database was deleted                  | wc-2     | none                 | missing     |
 * | an old copy of the database was put back  | wc-2     | wc-1                 | other       |
 * | `down` has removed ZooKeeper's data       | none     | wc-2                 | no-position |
 * | `submit --fresh`                          | none     | an older generation  | empty       |
 *
 * A state without a database is in ZooKeeper itself, so `recorded` is its only copy.
 *
 * Copies that agree must also fit the new topology: its form of state, its sources, and a bolt's tasks and groupings.
 *
 * Invariants:
 *
 * - Tasks write the identities, before anything else of the state (`claim.ts`). They record what actually ran.
 * - A task writes the database first, and reads ZooKeeper first. So `stored` may be ahead of `recorded`, and then names
 *   it as `previousId`. If it is behind, it is not the database that the positions belong to.
 * - The same comparison runs twice: in `submit` before the old topology stops (`submit/states/decide.ts`), and in
 *   each task that opens the state.
 * - An identity changes with a submit, not with a checkpoint. So an older copy from the same submit is not detected.
 */
import { requireDataFormat } from "../../../runtime/index.ts";
import type { StateForm } from "../../topology/index.ts";
import type { StateSpec } from "./state-spec.ts";

export interface StateIdentity {
  /** The version of the state's storage format. */
  readonly format: number;
  readonly name: string;
  /** The id of the last topology that opened the state. */
  readonly topologyId: string;
  /** The topology id that ZooKeeper had before, in case the task dies between writing the database and ZooKeeper. */
  readonly previousId: string | null;
  /** True if the state was written by a local run, whose source positions were not saved. */
  readonly isLocal: boolean;
  readonly generation: number;
  /** `address` and `database` are copied from `StateSpec`, with passwords redacted. */
  readonly address: string | null;
  readonly database: string | null;
  /** True if the state is in the default store. Default: it is in memory, unless it has a `database`. */
  readonly isInZooKeeper?: boolean;
  readonly form: StateForm;
  readonly tasks: number;
  /** The znodes that store the positions of the state's sources. */
  readonly positions: readonly string[];
  /** The consumer groups that store the positions of its Kafka sources. Default: none. */
  readonly groups?: readonly string[];
  /** How a bolt's inputs are divided among its tasks, such as `fields(word)`. Default: unknown. */
  readonly groupings?: readonly string[];
  /** See `TridentStateSpec`. Default: unknown. */
  readonly shape?: string | undefined;
}

/** The information available about a state that is about to be opened. */
export interface StateFacts {
  readonly state: Pick<StateSpec, "kind" | "database" | "isInMemory" | "form" | "sources" | "groupings" | "shape">;
  readonly tasks: number;
  readonly generation: number;
  /** The identity in ZooKeeper, and the one in the state's database, or null if there is none. */
  readonly recorded: StateIdentity | null;
  readonly stored: StateIdentity | null;
}

export interface StateMismatch {
  readonly outcome: "mismatch";
  /**
   * - `missing`: the database lacks the state that belongs to the positions.
   * - `other`: it has a state of another run.
   * - `no-position`: it has a state whose positions are gone.
   * - `form`, `tasks`, `sources`, `groups`, `groupings`, `shape`: the topology has changed these.
   */
  readonly reason:
    | "missing"
    | "other"
    | "no-position"
    | "form"
    | "tasks"
    | "sources"
    | "groups"
    | "groupings"
    | "shape";
  /** The identity that the topology does not match. */
  readonly identity: StateIdentity;
}

/** `empty`: no database has a state that belongs to the positions, so the state begins empty. */
export type StateVerdict = { readonly outcome: "continues" | "empty" } | StateMismatch;

export function compareIdentities({ state, tasks, generation, recorded, stored }: StateFacts): StateVerdict {
  if (tasks > 1 && recorded?.tasks === tasks && isRenamed(recorded.groupings ?? [], state.groupings))
    return toMismatch("groupings", recorded);
  if (state.database === null && recorded?.database === null)
    return state.isInMemory && recorded.isInZooKeeper
      ? toMismatch("missing", recorded)
      : compareShape(state, tasks, recorded);
  // A state from an older generation counts as absent, because the first task of a new generation deletes it.
  if (stored === null || stored.generation < generation)
    return recorded?.database == null ? { outcome: "empty" } : toMismatch("missing", recorded);
  if (recorded === null) {
    // An identity without `groups` may have had any.
    if (stored.positions.length > 0 || (stored.groups ?? listGroups(state)).length > 0)
      return toMismatch("no-position", stored);
  } else if (recorded.topologyId !== stored.topologyId && recorded.topologyId !== stored.previousId)
    return toMismatch("other", recorded);
  return stored.form === state.form ? compareShape(state, tasks, stored) : toMismatch("form", stored);
}

function compareShape(state: StateFacts["state"], tasks: number, stored: StateIdentity): StateVerdict {
  if (stored.shape !== undefined && stored.shape !== state.shape) return toMismatch("shape", stored);
  // Only bolts need this check, because Trident redistributes its keys automatically.
  if (state.kind === "bolt" && stored.tasks !== tasks) return toMismatch("tasks", stored);
  if (isRenamed(stored.groups ?? [], listGroups(state))) return toMismatch("groups", stored);
  return isRenamed(stored.positions, listPositions(state)) ? toMismatch("sources", stored) : { outcome: "continues" };
}

/** Returns true if the state was in memory when it last ran. */
export function ranInMemory({ database, isInZooKeeper }: StateIdentity): boolean {
  return database === null && isInZooKeeper !== true;
}

export function listPositions({ sources }: Pick<StateSpec, "sources">): string[] {
  return sources.flatMap(({ path }) => path ?? []);
}

export function listGroups({ sources }: Pick<StateSpec, "sources">): string[] {
  return sources.flatMap(({ group }) => group ?? []);
}

/** Returns null if `text` is missing. Throws SL-DATA-FORMAT. */
export function parseIdentity(text: string | null | undefined): StateIdentity | null {
  if (!text) return null;
  const identity = JSON.parse(text) as StateIdentity;
  requireDataFormat("state", identity.format, `"${identity.name}"`);
  return identity;
}

/**
 * Returns true if one entry was removed and another added. For a source that is probably a rename, after which it would
 * read all of its input again.
 */
export function isRenamed(before: readonly string[], now: readonly string[]): boolean {
  return before.some((path) => !now.includes(path)) && now.some((path) => !before.includes(path));
}

function toMismatch(reason: StateMismatch["reason"], identity: StateIdentity): StateMismatch {
  return { outcome: "mismatch", reason, identity };
}
