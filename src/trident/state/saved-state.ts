/** Lets storm-lab's own Trident states take part in savepoints. */
import type { OpenedState } from "../../storm/stateful/index.ts";
import { decodeKey, type SavedEntries, type SystemContext, type Values } from "../../storm/topology/index.ts";
import { choosePartition } from "./state-key.ts";

/** The keys of a state, each with its value as tagged JSON, in parts. */
export type RestoredValues = AsyncIterable<readonly (readonly [key: Values, text: string])[]>;

export interface SavableState {
  /** Default: false. */
  readonly isInMemory?: boolean;
  /** The last committed transaction, or 0 if there is none. */
  readonly txid: number;
  /** Lists the state's entries, or returns null if another task lists them. */
  listEntries(): SavedEntries | null;
  /** Replaces this task's keys. The state then has all transactions up to `txid`. */
  restore(txid: number, values: RestoredValues): Promise<void>;
}

const countByContext = new WeakMap<object, number>();

/** Loads the state from a savepoint or a snapshot, if there is one, and adds it to later ones. */
export async function joinSavepoints(
  context: SystemContext,
  name: string,
  state: SavableState,
  opened: OpenedState,
): Promise<void> {
  const { savepoints, thisTaskIndex } = context;
  const restored = savepoints.findRestored("trident", name) ?? opened.initial;
  const partitions = context.getComponentTasks(context.thisComponentId).length;
  async function* listOwnValues(entries: SavedEntries, isOwn: boolean): RestoredValues {
    for await (const part of entries) {
      const values = part.map(([key, text]) => [decodeKey(key) as Values, text] as const);
      yield isOwn ? values : values.filter(([key]) => choosePartition(key, partitions) === thisTaskIndex);
    }
  }
  if (restored !== null) await state.restore(restored.txid, listOwnValues(restored.entries, restored.isOwn));
  countByContext.set(context, countSavedStates(context) + 1);
  savepoints.add({
    countChanges: () => state.txid,
    isInMemory: state.isInMemory,
    save: async () => {
      opened.noteSaved();
      const entries = state.listEntries();
      return entries === null ? null : { kind: "trident", name, txid: state.txid, entries };
    },
  });
}

/** Returns how many states of the task have called `joinSavepoints`. */
export function countSavedStates(context: object): number {
  return countByContext.get(context) ?? 0;
}
