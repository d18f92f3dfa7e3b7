/**
 * A state has an identity, of which there are two copies: one in ZooKeeper beside the positions of its sources, and one in its database.
 * The state and the positions belong together only if the two copies agree. This code is pure.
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
  /** The topology that ZooKeeper had before. A task writes to the database first, and may die before it writes to ZooKeeper. */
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

/** A source may be added, or removed. Both at once look like a new name, under which the source would read everything again. */
function isRenamed(before: readonly string[], now: readonly string[]): boolean {
  return before.some((path) => !now.includes(path)) && now.some((path) => !before.includes(path));
}

function toMismatch(reason: StateMismatch["reason"], identity: StateIdentity): StateMismatch {
  return { outcome: "mismatch", reason, identity };
}
