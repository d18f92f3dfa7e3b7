/**
 * Stores one task's windows in a map state. The tuples of each batch are stored as a numbered "part", and a small
 * "head" record tracks which parts exist. A part expires when no later window needs its tuples. It is removed only by
 * the next batch, because a replay of the current batch must complete the same windows again.
 */
import { ReportedFailedException, type Values } from "../../storm/topology/index.ts";
import { markImmutable } from "../copy-value.ts";
import type { MapState } from "./state.ts";
import { toTaskKey } from "./state-key.ts";
import {
  completeWindows,
  computePosition,
  isWindowDue,
  type TridentWindow,
  type WindowBatch,
  type WindowPart,
  type WindowPosition,
} from "./windows.ts";

/** Describes the last batch, and which parts (the stored tuples of one batch each) exist. */
interface WindowHead {
  readonly batch: WindowBatch;
  /** The batch removed the parts in [`firstRemoved`, `first`). */
  readonly firstRemoved: number;
  /** The state contains the parts in [`first`, `end`). */
  readonly first: number;
  /** The number of the first part that a later window still needs. */
  readonly firstKept: number;
  /** The batch added the parts in [`firstAdded`, `end`). */
  readonly firstAdded: number;
  readonly end: number;
}

/** A value in the state of a window. */
export type WindowContents = WindowHead | WindowPart;

export class WindowStore {
  private readonly state: MapState<WindowContents | undefined>;
  private readonly window: TridentWindow;
  private readonly taskIndex: number;
  private readonly headKey: Values;

  constructor(state: MapState<WindowContents | undefined>, window: TridentWindow, taskIndex: number) {
    this.state = state;
    this.window = window;
    this.taskIndex = taskIndex;
    this.headKey = taskIndex === 0 ? [] : toTaskKey(taskIndex, "head");
  }

  /** Adds a batch, and returns the windows that it completes. Call it once between `beginCommit` and `commit`. */
  async addBatch(rows: readonly Values[], nowMs: number, isLast: boolean): Promise<readonly (readonly Values[])[]> {
    const { state, window, headKey } = this;
    const atMs = typeof window.length === "number" ? 0 : nowMs;
    const added: WindowPart[] = rows.length > 0 ? [{ rows, atMs }] : [];
    // In a replay, a transactional state skips the update and returns the stored head, so derive everything from the
    // head.
    const [updated] = await state.multiUpdate([headKey], [rows], (stored) => {
      const last = stored as WindowHead | undefined;
      return advanceHead(window, last, { size: rows.length, atMs, isLast }, added.length);
    });
    const head = updated as WindowHead;
    await this.writeParts(head.firstRemoved, head.first, []);
    const written = await this.writeParts(head.firstAdded, head.end, added.map(markImmutable));
    if (!isWindowDue(window, head.batch)) return [];
    const parts = [...(await state.multiGet(this.listPartKeys(head.first, head.firstAdded))), ...written];
    if (parts.includes(undefined)) throw missingPartError();
    const { windows, expiredParts } = completeWindows(window, parts as WindowPart[], head.batch);
    await state.multiUpdate([headKey], [null], () => ({ ...head, firstKept: head.first + expiredParts }));
    return windows;
  }

  /**
   * Returns the indexes of tasks that no longer exist, but have left tuples in open windows. `tasks` is the current
   * number of tasks. Each task finds only the removed tasks whose keys it now owns.
   */
  async findRemovedTasks(tasks: number): Promise<readonly number[]> {
    const removed: number[] = [];
    for (let index = this.taskIndex + tasks; ; index += tasks) {
      const [head] = await this.state.multiGet([toTaskKey(index, "head")]);
      if (head === undefined || !("firstKept" in head)) return removed;
      if (head.firstKept < head.end) removed.push(index);
    }
  }

  private listPartKeys(first: number, end: number): Values[] {
    return Array.from({ length: end - first }, (_, index) => toTaskKey(this.taskIndex, first + index));
  }

  /** Writes the parts, and removes those without a value in `parts`. Returns the stored parts. */
  private async writeParts(
    first: number,
    end: number,
    parts: readonly WindowPart[],
  ): Promise<readonly (WindowContents | undefined)[]> {
    if (first === end) return [];
    const keys = this.listPartKeys(first, end);
    const indexes = keys.map((_, index) => index);
    return this.state.multiUpdate(keys, indexes, (_stored, index) => parts[index]);
  }
}

function advanceHead(
  window: TridentWindow,
  last: WindowHead | undefined,
  batch: Omit<WindowBatch, keyof WindowPosition>,
  addedParts: number,
): WindowHead {
  if (last === undefined) {
    const position = computePosition(window, null, batch.atMs);
    return {
      batch: { ...batch, ...position },
      firstRemoved: 0,
      first: 0,
      firstKept: 0,
      firstAdded: 0,
      end: addedParts,
    };
  }
  return {
    batch: { ...batch, ...computePosition(window, last.batch, batch.atMs) },
    firstRemoved: last.first,
    first: last.firstKept,
    firstKept: last.firstKept,
    firstAdded: last.end,
    end: last.end + addedParts,
  };
}

function missingPartError(): ReportedFailedException {
  return new ReportedFailedException(
    "a window's state is missing the tuples of an earlier batch. If keys were deleted from its database, give the " +
      "stream and the state new names",
  );
}
