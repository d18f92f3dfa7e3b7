/**
 * Keeps tumbling and sliding windows. A window is made of slices, so a tuple is added once, however many windows
 * contain it. A slice whose first window has closed never changes again. It then enters a queue for each of its keys,
 * which gives the result of a window with a few calls of `combine`, however long the window is. Sources: Li et al., "No
 * pane, no gain" (2005); the Two-Stacks algorithm, as in Tangwongsan et al., "Low-latency sliding-window aggregation in
 * worst-case constant time" (2017). This code is pure.
 */
import { listWindowEnds, type MapKey } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import type { CombinerAggregator } from "../operations.ts";
import { type Cells, type Emit, type Operator, type SnapshotWriter, toWindowRow } from "./cells.ts";
import { findExpiredMs, findFirstEndMs, floorTo, getSliceMs, type WindowRule } from "./options.ts";

type Slice = Map<MapKey, unknown>;

/** The value of a key in one slice, as an item of a stack. */
interface Item {
  readonly startMs: number;
  readonly value: unknown;
  /** The result of this item and all below it, combined in the order of their times. */
  total: unknown;
  below: Item | null;
}

/** A queue made of two stacks. New slices are pushed on `back`, and the oldest slice is on top of `front`. */
interface Queue {
  front: Item | null;
  back: Item | null;
}

export class WindowOperator implements Operator {
  size = 0;
  readonly #rule: WindowRule;
  readonly #sliceMs: number;
  readonly #combiner: CombinerAggregator<unknown>;
  /** The slices that may still get tuples, by their starts. */
  readonly #slices = new Map<number, Slice>();
  readonly #queues = new Map<MapKey, Queue>();
  #closedMs = Number.NEGATIVE_INFINITY;
  /** The start of the newest slice in the queues. */
  #queuedMs = 0;

  constructor(rule: WindowRule, combiner: CombinerAggregator<unknown>) {
    this.#rule = rule;
    this.#sliceMs = getSliceMs(rule);
    this.#combiner = combiner;
  }

  add({ baseMs, keys, times, values }: Cells): void {
    let startMs = Number.NaN;
    let slice!: Slice;
    for (let i = 0; i < keys.length; i++) {
      const ownStartMs = floorTo(baseMs + (times[i] as number), this.#sliceMs, this.#rule.offsetMs);
      if (ownStartMs !== startMs) {
        startMs = ownStartMs;
        slice = this.#slices.get(startMs) ?? new Map();
        this.#slices.set(startMs, slice);
      }
      const key = keys[i] as MapKey;
      const before = slice.get(key);
      const value = copyValue(values[i]);
      if (before === undefined) this.size++;
      slice.set(key, before === undefined ? value : this.#combiner.combine(before, value));
    }
  }

  advance(closedMs: number, emit: Emit | null): void {
    if (closedMs <= this.#closedMs) return;
    // Sort the slices newest first, so that the oldest is at the end of the list.
    const starts = [...this.#slices.keys()].sort((a, b) => b - a);
    if (emit === null) {
      const expiredMs = findExpiredMs(this.#rule, closedMs);
      for (const startMs of starts) if (startMs < expiredMs) this.size -= this.#takeSlice(startMs).size;
    } else this.#closeWindows(starts, closedMs, emit);
    this.#closedMs = closedMs;
  }

  listOpenEnds(): number[] {
    const rule = this.#rule;
    const starts = [...this.#slices.keys(), ...(this.#queues.size > 0 ? [this.#queuedMs] : [])];
    return listWindowEnds(
      starts.map((startMs) => [findFirstEndMs(rule, Math.max(startMs, this.#closedMs)), startMs + rule.lengthMs]),
      rule.slideMs,
    );
  }

  snapshot(writer: SnapshotWriter): void {
    for (const [key, { front, back }] of this.#queues)
      for (const top of [front, back])
        for (let item = top; item !== null; item = item.below)
          writer.add(0, key, item.startMs).values.push(copyValue(item.value));
    for (const [startMs, slice] of this.#slices)
      for (const [key, value] of slice) writer.add(0, key, startMs).values.push(copyValue(value));
  }

  #closeWindows(starts: number[], closedMs: number, emit: Emit): void {
    const { lengthMs, slideMs } = this.#rule;
    while (starts.length + this.#queues.size > 0) {
      // Windows without tuples are skipped.
      const fromMs = this.#queues.size > 0 ? this.#closedMs : Math.max(this.#closedMs, starts.at(-1) as number);
      const endMs = findFirstEndMs(this.#rule, fromMs);
      if (endMs > closedMs) return;
      if (lengthMs === slideMs) {
        const slice = this.#takeSlice(starts.pop() as number);
        this.size -= slice.size;
        for (const [key, value] of slice) emit(toWindowRow(key, endMs - lengthMs, endMs, value));
      } else {
        while ((starts.at(-1) ?? endMs) < endMs) this.#enqueue(starts.pop() as number);
        this.#slide(endMs, emit);
      }
      this.#closedMs = endMs;
    }
  }

  #enqueue(startMs: number): void {
    this.#queuedMs = startMs;
    for (const [key, value] of this.#takeSlice(startMs)) {
      const item: Item = { startMs, value, total: value, below: null };
      const queue = this.#queues.get(key);
      if (queue === undefined) this.#queues.set(key, { front: item, back: null });
      else {
        if (queue.back !== null) item.total = this.#combine(queue.back.total, value);
        item.below = queue.back;
        queue.back = item;
      }
    }
  }

  /** Emits a window, and drops the slices that are not part of the next window. */
  #slide(endMs: number, emit: Emit): void {
    const startMs = endMs - this.#rule.lengthMs;
    const nextStartMs = startMs + this.#rule.slideMs;
    for (const [key, queue] of this.#queues) {
      const { total } = queue.front as Item;
      const value = queue.back === null ? copyValue(total) : this.#combine(total, queue.back.total);
      emit(toWindowRow(key, startMs, endMs, value));
      while (queue.front !== null && queue.front.startMs < nextStartMs) this.#dequeue(queue);
      if (queue.front === null) this.#queues.delete(key);
    }
  }

  /** Removes the oldest slice. Afterwards, `front` is empty only if the whole queue is empty. */
  #dequeue(queue: Queue): void {
    this.size--;
    queue.front = (queue.front as Item).below;
    if (queue.front !== null) return;
    while (queue.back !== null) {
      const item = queue.back;
      queue.back = item.below;
      item.total = queue.front === null ? item.value : this.#combine(item.value, queue.front.total);
      item.below = queue.front;
      queue.front = item;
    }
  }

  /** Combines two values without mutating them, because later windows reuse both. */
  #combine(first: unknown, second: unknown): unknown {
    return this.#combiner.combine(copyValue(first), copyValue(second));
  }

  #takeSlice(startMs: number): Slice {
    const slice = this.#slices.get(startMs) as Slice;
    this.#slices.delete(startMs);
    return slice;
  }
}
