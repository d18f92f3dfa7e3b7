/**
 * Decides whether a state belongs to the positions of its sources. This code is pure.
 *
 * A word count has read 100 lines. ZooKeeper has the position, line 100, and a database has the counts. If only the
 * counts go, 100 lines are lost. If only the position goes, they count twice. So a state has an identity, with one copy
 * beside each half: `recorded` in ZooKeeper, and `stored` in the database. Below, wc-1 and wc-2 are the ids of two
 * submits of that topology:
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
 * Copies that agree must also fit the new topology: its form of the state, its sources, and a bolt's number of tasks.
 *
 * Invariants:
 *
 * - Tasks write the identities, before anything else of the state (`claim.ts`). So they say what has run.
 * - A task writes the database first, and reads ZooKeeper first. So `stored` may be ahead of `recorded`, and then names
 *   it as `previousId`. If it is behind, it is not the database that the positions belong to.
 * - The same comparison guards twice: in `submit` before the old topology stops (`submit/states/decide.ts`), and in
 *   each task that opens the state.
 * - An identity changes with a submit, not with a checkpoint. So an older copy from the same submit passes here.
 */
import { requireDataFormat } from "../../../runtime/index.ts";
import type { StateForm } from "../../topology/index.ts";
import type { StateSpec } from "./state-spec.ts";

export interface StateIdentity {
  /** The format number of all that the state stores. */
  readonly format: number;
  readonly name: string;
  /** The topology that has opened the state last. */
  readonly topologyId: string;
  /**
   * The topology that ZooKeeper had before.
   * A task writes to the database first, and may die before it writes to ZooKeeper.
   */
  readonly previousId: string | null;
  /** True means that that topology ran without a cluster, so its positions have ended with it. */
  readonly isLocal: boolean;
  readonly generation: number;
  /** These two are those of `StateSpec`, with hidden passwords. */
  readonly address: string | null;
  readonly database: string | null;
  readonly form: StateForm;
  readonly tasks: number;
  /** The nodes of the positions that belong to the state. */
  readonly positions: readonly string[];
}

/** What is known of a state that is about to be opened. */
export interface StateFacts {
  readonly state: Pick<StateSpec, "kind" | "form" | "sources">;
  readonly tasks: number;
  readonly generation: number;
  /** The identity in ZooKeeper, and the one in the state's database. Null means that there is none. */
  readonly recorded: StateIdentity | null;
  readonly stored: StateIdentity | null;
}

export interface StateMismatch {
  readonly outcome: "mismatch";
  /**
   * - `missing`: the database lacks the state that belongs to the positions.
   * - `other`: it has a state of another run.
   * - `no-position`: it has a state whose positions are gone.
   * - `form`, `tasks`, `sources`: the topology has changed these.
   */
  readonly reason: "missing" | "other" | "no-position" | "form" | "tasks" | "sources";
  /** The identity that the topology does not fit. */
  readonly identity: StateIdentity;
}

/** `empty`: no database has a state that belongs to the positions, so the state begins empty. */
export type StateVerdict = { readonly outcome: "continues" | "empty" } | StateMismatch;

export function compareIdentities({ state, tasks, generation, recorded, stored }: StateFacts): StateVerdict {
  // The first task of a generation removes the older ones.
  if (stored === null || stored.generation < generation)
    return recorded?.database == null ? { outcome: "empty" } : toMismatch("missing", recorded);
  if (recorded === null) {
    if (stored.positions.length > 0) return toMismatch("no-position", stored);
  } else if (recorded.topologyId !== stored.topologyId && recorded.topologyId !== stored.previousId)
    return toMismatch("other", recorded);
  if (stored.form !== state.form) return toMismatch("form", stored);
  // Trident divides its keys anew by itself.
  if (state.kind === "bolt" && stored.tasks !== tasks) return toMismatch("tasks", stored);
  return isRenamed(stored.positions, listPositions(state)) ? toMismatch("sources", stored) : { outcome: "continues" };
}

export function listPositions({ sources }: Pick<StateSpec, "sources">): string[] {
  return sources.flatMap(({ path }) => path ?? []);
}

/** Returns null if there is no text. Throws SL-DATA-FORMAT. */
export function parseIdentity(text: string | null | undefined): StateIdentity | null {
  if (!text) return null;
  const identity = JSON.parse(text) as StateIdentity;
  requireDataFormat("state", identity.format, `"${identity.name}"`);
  return identity;
}

/**
 * A source may be added, or removed. Both at once look like a new name, under which the source would
 * read everything again.
 */
function isRenamed(before: readonly string[], now: readonly string[]): boolean {
  return before.some((path) => !now.includes(path)) && now.some((path) => !before.includes(path));
}

function toMismatch(reason: StateMismatch["reason"], identity: StateIdentity): StateMismatch {
  return { outcome: "mismatch", reason, identity };
}
