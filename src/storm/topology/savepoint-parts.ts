/** How storm-lab's own components take part in a savepoint (docs/design/state.md). */
import type { Text } from "../../platform/i18n/index.ts";

export const savepointKeys = {
  /**
   * In the conf of a component that writes Trident states: the names of the states that storm-lab keeps in a database.
   */
  states: "storm-lab.savepoint.states",
  /**
   * In a component's conf: the names of all Trident states that it writes. Absent if any of them has a custom class.
   */
  stateNames: "storm-lab.savepoint.state.names",
  /** In the conf of a Trident coordinator: the names of its streams. */
  streams: "storm-lab.savepoint.streams",
  /** In the conf of a Trident coordinator: the names of its streams that read files. */
  fileStreams: "storm-lab.savepoint.file.streams",
  /** In the conf of a task that runs as a process: true if any component of its topology has state. */
  isEnabled: "storm-lab.savepoint.enabled",
  /** In a topology's conf: the id of the plan that its tasks restore. */
  restoreId: "storm-lab.savepoint.restore",
} as const;

/** A key encoded by `encodeKey`, and its value as tagged JSON. */
export type SavedEntry = readonly [key: string, value: string];

/** Entries in chunks, so that they are never all in memory at once. */
export type SavedEntries = AsyncIterable<readonly SavedEntry[]>;

/** The data that a task contributes to a savepoint. */
export type SavedContent =
  /** A stateful bolt's state. With the same number of tasks, it is restored to the task with the same index. */
  | { readonly kind: "bolt"; readonly entries: SavedEntries }
  /** Keys of a Trident state, after the transaction `txid`. */
  | { readonly kind: "trident"; readonly name: string; readonly txid: number; readonly entries: SavedEntries }
  /** The tuples of a task's open windows, as one entry. */
  | { readonly kind: "window"; readonly entries: SavedEntries }
  /** The positions of a KafkaSpout, by partition. */
  | { readonly kind: "kafka"; readonly entries: SavedEntries }
  /** The read offsets of files, by key. `name` is the id of a Trident stream. */
  | { readonly kind: "files"; readonly name?: string; readonly entries: SavedEntries }
  /** The `TransactionalState` subtrees at these paths (see `resolveStatePath`). `name` is set only for Trident. */
  | { readonly kind: "positions"; readonly name?: string; readonly paths: readonly string[] }
  /** The task cannot save its data at this moment, so no savepoint is written. */
  | { readonly kind: "refused"; readonly why: Text }
  /** A state of the user's own class, which the savepoint cannot hold. */
  | { readonly kind: "foreign" };

/** A part of a task that participates in savepoints, by coming to rest, saving data, or both. */
export interface SavepointPart {
  /**
   * If true, the spout is not paused, because it needs `nextTuple` to come to rest or changes no state. Default: false.
   */
  readonly keepsRunning?: boolean;
  /** If true, a drain saves the part's data too. Default: false. */
  readonly isInMemory?: boolean | undefined;
  /** Returns the number of tuples that the part waits for. While it falls, a drain doesn't time out. Default: 0. */
  countPending?(): number;
  /** Returns false while the part has unsaved work. By default it is always at rest. */
  isAtRest?(): boolean;
  /** Returns a number that changes whenever the part's data may have changed. By default it is constant. */
  countChanges?(): number;
  /** Called in each round of a drain that finds the task at rest, before the task says so. */
  noteDrained?(): Promise<void>;
  /** Returns the data to save, or null if there is none. Called while the whole topology is at rest. */
  save?(): Promise<SavedContent | null>;
}

/** The data that a task restores from a savepoint. */
export interface RestoredContent {
  /** Only for Trident: the last transaction that the entries include. */
  readonly txid: number;
  /** A stateful bolt gets its own entries. A Trident state and a spout get those of all tasks. */
  readonly entries: SavedEntries;
  /** True if the task count is unchanged and these are exactly the entries that this task index saved. */
  readonly isOwn: boolean;
}

export interface TaskSavepoints {
  /** `pausing`: spouts must not start new work. `writing`: the topology is at rest and must remain so. */
  readonly phase: "none" | "pausing" | "writing";
  /**
   * True from a pause of an inactive topology until the next activation. The topology has then been drained, and its
   * workers are about to stop, so a task must begin nothing that it couldn't finish.
   */
  readonly isDrained: boolean;
  /** Registers a part. Call it from `open` or `prepare`. */
  add(part: SavepointPart): void;
  /**
   * Returns the data that the task must load instead of its state during `open` or `prepare`. Returns null if the
   * topology was not submitted with `--from`, the task has already restored, or the savepoint has nothing of this kind.
   * `name` identifies a Trident state or stream.
   */
  findRestored(kind: "bolt" | "trident" | "window" | "kafka" | "files", name?: string): RestoredContent | null;
  /** Returns true if `findRestored` would return something. */
  isRestoring(kind: "bolt" | "trident", name?: string): boolean;
}
