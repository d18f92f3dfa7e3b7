/**
 * Saves the tuples of open windows when the input pauses, and acks them. Their spouts would otherwise replay them after
 * an orderly restart, and every other bolt would process them twice. From then on, this task replays them itself, to
 * its own bolt only (docs/design/state.md).
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Timer } from "../../../runtime/index.ts";
import type { SavedEntries, SystemContext, TaskTrees, Tuple } from "../../topology/index.ts";
import { unfitWindowsError } from "../errors.ts";
import { listInputs, toRecord, toReplayed, type WindowSnapshot } from "./record-tuples.ts";
import type { TaskProgressEntry, WindowProgress } from "./window-progress.ts";
import {
  fitsInputs,
  hasResumingSources,
  type RecordHeader,
  type WindowRecord,
  WindowRecords,
} from "./window-records.ts";

export interface OpenWindows {
  readonly size: number;
  /** The number of tuples received so far. */
  readonly received: number;
  /** Returns null while a window is being processed, or its effects may still be rolled back. */
  takeSnapshot(): WindowSnapshot | null;
  /** Called before the first tuple if any of the bolt's tasks has saved a record. */
  noteEarlierRun(): void;
  /** Announces the tuples of a snapshot, which are about to arrive. `ownTuples` are those for this task. */
  resume(snapshot: WindowSnapshot, ownTuples: readonly Tuple[]): void;
  /** How far the event-time windows are finished, if any is. */
  readonly progress: WindowProgress | null;
  /** Continues from the progress in a savepoint's records. Throws ZooKeeper's errors. */
  restoreProgress(entries: readonly TaskProgressEntry[]): Promise<void>;
}

const lookIntervalMs = 250;
/** The input counts as paused after this time. Large windows wait longer, which limits the load on ZooKeeper. */
const quietMsMin = 1000;
const quietMsPerTuple = 0.05;

export class SavedWindows {
  /** True while a savepoint holds the windows, or their worker is about to stop. They must not close meanwhile. */
  isFrozen = false;
  readonly #context: SystemContext;
  readonly #trees: TaskTrees;
  readonly #windows: OpenWindows;
  readonly #records: WindowRecords;
  /** False if a source starts over after a restart. Only a savepoint saves the windows then. */
  readonly #sourcesResume: boolean;
  /** This task's records by name. A `complete` one is still to be removed, and a `failed` one to be replayed. */
  readonly #states = new Map<string, "open" | "complete" | "failed">();
  /** The tuples that this task has taken over from their spouts. */
  readonly #owned = new WeakSet<Tuple>();
  /** The last attempt to save. `name` is null if the tuples cannot be saved. */
  #last: (WindowSnapshot & { readonly name: string | null }) | null = null;
  #writes = 0;
  #received = 0;
  #receivedAtMs = 0;
  #isBusy = false;
  #isRunRecorded = false;
  #timer: Timer | null = null;

  constructor(context: SystemContext, trees: TaskTrees, windows: OpenWindows) {
    const { components, thisComponentId } = context;
    this.#context = context;
    this.#trees = trees;
    this.#windows = windows;
    this.#records = new WindowRecords(context.transactional, context, thisComponentId);
    this.#sourcesResume = hasResumingSources(components, thisComponentId);
  }

  /** Returns true if the tuple is in a record, which is replayed if the tuple fails. */
  owns(tuple: Tuple): boolean {
    return this.#owned.has(tuple);
  }

  /** Replays what earlier workers or a savepoint have saved. Throws ZooKeeper's errors. */
  async open(): Promise<void> {
    const { savepoints, runtime } = this.#context;
    await this.#restore(savepoints.findRestored("window")?.entries ?? []);
    const names = await this.#records.list();
    if (names.length > 0) this.#windows.noteEarlierRun();
    for (const name of names) if (this.#isOwn(name)) await this.#replay(name);
    savepoints.add({
      isAtRest: () => this.#isAtRest(),
      countChanges: () => this.#writes,
      save: async () => {
        const [name] = this.#states.keys();
        const record = name === undefined ? null : await this.#records.read(name);
        if (record === null) return null;
        const header = { ...record.header, progress: this.#windows.progress ?? undefined };
        return { kind: "window", entries: toEntries({ ...record, header }) };
      },
    });
    this.#timer = runtime.timers.every(lookIntervalMs, () => void this.#look());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  async #restore(restored: SavedEntries | readonly never[]): Promise<void> {
    const progresses: TaskProgressEntry[] = [];
    for await (const entries of restored)
      for (const [key, text] of entries) {
        const { progress, ...header } = JSON.parse(key) as RecordHeader;
        if (progress !== undefined) progresses.push({ taskIndex: header.taskIndex, tasks: header.tasks, progress });
        const name = `restored-${header.taskIndex}`;
        if (this.#isOwn(name)) await this.#records.write(name, { header, text });
      }
    if (progresses.length > 0) await this.#windows.restoreProgress(progresses);
  }

  /** A name ends with a task index. If the number of tasks has changed, the remaining tasks divide the records. */
  #isOwn(name: string): boolean {
    const { thisComponentId, thisTaskIndex } = this.#context;
    return Number(name.split("-").at(-1)) % this.#context.getComponentTasks(thisComponentId).length === thisTaskIndex;
  }

  /** Never rejects. The next call retries after a failure. */
  async #look(): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      for (const [name, state] of this.#states) {
        if (state === "failed") await this.#replay(name);
        if (state !== "complete") continue;
        await this.#records.remove(name);
        this.#states.delete(name);
      }
      await this.#recordRun();
      const snapshot = this.#findUnsaved();
      if (snapshot !== null) await this.#save(snapshot);
    } catch (error) {
      this.#context.runtime.log.warn(`Could not save the open windows: ${getErrorMessage(error)}`);
    }
    this.#isBusy = false;
    const { phase, isDrained } = this.#context.savepoints;
    this.isFrozen = (phase !== "none" || isDrained) && this.#last?.name != null && this.#isAtRest();
  }

  /** Lets `submit` compare the next run's windows with these, even if they are empty by then. */
  async #recordRun(): Promise<void> {
    if (this.#isRunRecorded || !this.#sourcesResume || this.#windows.received === 0) return;
    const snapshot = this.#windows.takeSnapshot();
    if (snapshot === null) return;
    await this.#records.writeLastRun(toRecord(this.#context, { ...snapshot, tuples: [] }).header);
    this.#isRunRecorded = true;
  }

  /** While tuples arrive, it only keeps the last record up to date, so that no expired tuple is replayed. */
  #findUnsaved(): WindowSnapshot | null {
    const isPaused = this.#isInputPaused();
    const all = isPaused || this.#states.size > 0 ? this.#windows.takeSnapshot() : null;
    if (all === null) return null;
    const pick = (tuples: readonly Tuple[]) => (isPaused ? tuples : tuples.filter((tuple) => this.#owned.has(tuple)));
    const countPicked = (count: number) => pick(all.tuples.slice(0, count)).length;
    const expired = all.expired === undefined ? undefined : countPicked(all.expired);
    const snapshot = { ...all, tuples: pick(all.tuples), seen: countPicked(all.seen), expired };
    if (snapshot.tuples.length > 0) return this.#isLast(snapshot) ? null : snapshot;
    this.#last = null;
    return null;
  }

  #isInputPaused(): boolean {
    const { runtime, savepoints } = this.#context;
    const { received, size } = this.#windows;
    const nowMs = runtime.clock.monotonicMs();
    if (received !== this.#received) this.#receivedAtMs = nowMs;
    this.#received = received;
    if (savepoints.phase !== "none") return true;
    return this.#sourcesResume && nowMs - this.#receivedAtMs >= quietMsMin + size * quietMsPerTuple;
  }

  /** Compares no tuples in the middle, because tuples only arrive and expire. */
  #isLast({ tuples, seen, expired, endMs }: WindowSnapshot): boolean {
    const last = this.#last;
    if (last === null || last.seen !== seen || last.expired !== expired || last.endMs !== endMs) return false;
    return last.tuples.length === tuples.length && last.tuples[0] === tuples[0] && last.tuples.at(-1) === tuples.at(-1);
  }

  #isAtRest(): boolean {
    const snapshot = this.#isBusy ? null : this.#windows.takeSnapshot();
    if (snapshot === null) return false;
    if (snapshot.tuples.length === 0) return this.#states.size === 0;
    return this.#isLast(snapshot) && [...this.#states.keys()].every((name) => name === this.#last?.name);
  }

  async #save(snapshot: WindowSnapshot): Promise<void> {
    const { runtime, thisTaskIndex } = this.#context;
    const name = `${Math.floor(runtime.clock.nowMs())}-${++this.#writes}-${thisTaskIndex}`;
    this.#last = { ...snapshot, name: null };
    const record = toRecord(this.#context, snapshot);
    // A failed write may still have taken effect.
    this.#states.set(name, "complete");
    await this.#records.write(name, record).catch((error: unknown) => {
      if (!(error instanceof RangeError)) this.#last = null;
      throw error;
    });
    this.#last = { ...snapshot, name };
    for (const tuple of snapshot.tuples) this.#owned.add(tuple);
    this.#trees.adopt(snapshot.tuples, this.#track(name));
  }

  async #replay(name: string): Promise<void> {
    const context = this.#context;
    const record = await this.#records.read(name);
    if (record === null || !fitsInputs(record.header, listInputs(context))) {
      if (record !== null) context.reportError(unfitWindowsError(context.thisComponentId));
      this.#states.set(name, "complete");
      return;
    }
    const replayed = toReplayed(context, record);
    const tuples = this.#trees.replay(replayed, this.#track(name));
    for (const tuple of tuples) this.#owned.add(tuple);
    const { seen, expired, endMs } = record.header;
    const ownTuples = tuples.filter((_, index) => replayed[index]?.targetTask === context.thisTaskId);
    this.#windows.resume({ tuples, seen, expired, endMs }, ownTuples);
  }

  /** Returns the listener for the end of the record's tuple tree. */
  #track(name: string): (isComplete: boolean) => void {
    this.#states.set(name, "open");
    return (isComplete) => {
      this.#states.set(name, isComplete ? "complete" : "failed");
      if (isComplete) void this.#look();
    };
  }
}

async function* toEntries({ header, text }: WindowRecord): SavedEntries {
  yield [[JSON.stringify(header), text]];
}
