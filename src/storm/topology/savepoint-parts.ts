/** How storm-lab's own components take part in a savepoint (docs/design/state.md). */
import type { Text } from "../../platform/i18n/index.ts";

export const savepointKeys = {
  /**
   * In a component's conf: set if it writes Trident states.
   * It lists the names of those that storm-lab keeps in a database.
   */
  states: "storm-lab.savepoint.states",
  /**
   * In a component's conf: the names of all Trident states that it writes. Absent if one is of the user's own class.
   */
  stateNames: "storm-lab.savepoint.state.names",
  /** In the conf of a Trident coordinator: the names of its streams. */
  streams: "storm-lab.savepoint.streams",
  /** In the conf of a task that runs as a process: true if any component of its topology keeps something. */
  isEnabled: "storm-lab.savepoint.enabled",
  /** In a topology's conf: the id of the plan that its tasks restore. */
  restoreId: "storm-lab.savepoint.restore",
} as const;

/** The text of `encodeKey`, and the value as tagged JSON. */
export type SavedEntry = readonly [key: string, value: string];

/** Entries in parts, so that nobody holds them all. */
export type SavedEntries = AsyncIterable<readonly SavedEntry[]>;

/** What a task puts into a savepoint. */
export type SavedContent =
  /** A stateful bolt's state. With the same number of tasks, it goes back to the task with the same index. */
  | { readonly kind: "bolt"; readonly entries: SavedEntries }
  /** Keys of a Trident state, after the transaction `txid`. */
  | { readonly kind: "trident"; readonly name: string; readonly txid: number; readonly entries: SavedEntries }
  /** The positions of a KafkaSpout, by partition. */
  | { readonly kind: "kafka"; readonly entries: SavedEntries }
  /** How far files are read, by inode. `name`: the id of a Trident stream. */
  | { readonly kind: "files"; readonly name?: string; readonly entries: SavedEntries }
  /**
   * The nodes of the `TransactionalState` at and below these paths, as `resolveStatePath` takes them.
   * `name`: only for Trident.
   */
  | { readonly kind: "positions"; readonly name?: string; readonly paths: readonly string[] }
  /** The task cannot save what it has at this moment, so no savepoint is written. */
  | { readonly kind: "refused"; readonly why: Text }
  /** A state of the user's own class, which the savepoint cannot hold. */
  | { readonly kind: "foreign" };

/** Something of a task that a savepoint waits for, or holds. */
export interface SavepointPart {
  /**
   * True means that the task is a spout that needs its `nextTuple` to come to rest, or that changes no state.
   * It is not paused. Default: false.
   */
  readonly keepsRunning?: boolean;
  /** Returns false if it has work that is not saved yet. Default: it is at rest. */
  isAtRest?(): boolean;
  /** Returns a number that changes whenever its content may have changed. Default: nothing changes. */
  countChanges?(): number;
  /** Called while the whole topology is at rest. Null, and the default: it has nothing to save. */
  save?(): Promise<SavedContent | null>;
}

/** What a savepoint has for a task. */
export interface RestoredContent {
  /** Only for Trident: the last transaction that the entries include. */
  readonly txid: number;
  /** A stateful bolt gets its own entries. A Trident state and a spout get those of all tasks. */
  readonly entries: SavedEntries;
  /**
   * True means that these are exactly the entries that the task with the same index has saved,
   * among the same number of tasks.
   */
  readonly isOwn: boolean;
}

export interface TaskSavepoints {
  /** `pausing`: spouts begin nothing new. `writing`: the topology is at rest, and must stay so. */
  readonly phase: "none" | "pausing" | "writing";
  /** Call it while the task is opened or prepared. */
  add(part: SavepointPart): void;
  /**
   * Returns what the task must load in place of its state, while it is opened or prepared. Returns null if the topology
   * was not submitted with `--from`, the task has loaded it before, or the savepoint has nothing of this kind.
   * `name`: that of a Trident state or stream.
   */
  findRestored(kind: "bolt" | "trident" | "kafka" | "files", name?: string): RestoredContent | null;
  /** Returns true if `findRestored` would return something. */
  isRestoring(kind: "bolt" | "trident", name?: string): boolean;
}
