/**
 * Holds a bolt's acks until a checkpoint, without holding its tuples. Consecutive tuples of one tree hand their edges
 * to a single stand-in, which is safe because XOR is associative. The tuples and their values can then die young.
 */
import type { AckGroup, OutputCollector, Tuple } from "../topology/index.ts";
import type { InputStats } from "./stats.ts";
import { type Root, TaskTuple } from "./tuple.ts";

type Collector = Pick<OutputCollector, "ack" | "fail">;

const noValues: readonly unknown[] = [];

export class DeferredAcks implements AckGroup {
  size = 0;
  readonly #collector: Collector;
  readonly #inputs: readonly InputStats[] | null;
  readonly #held: TaskTuple[] = [];
  #standIn: TaskTuple | null = null;
  /** How many more tuples were added than are held, by input stream number. */
  readonly #merged: number[] = [];

  /** `inputs`: the task's counters, by input stream number. Null means that the collector must see every tuple. */
  constructor(collector: Collector, inputs: readonly InputStats[] | null) {
    this.#collector = collector;
    this.#inputs = inputs;
  }

  add(given: Tuple): void {
    const tuple = given as TaskTuple;
    const { root, stream } = tuple;
    this.size++;
    if (this.#inputs === null || root === null || isNeededWhole(tuple, root)) {
      this.#held.push(tuple);
      return;
    }
    if (this.#standIn?.root === root && this.#standIn.stream === stream)
      this.#merged[stream.index] = (this.#merged[stream.index] ?? 0) + 1;
    else {
      this.#standIn = new TaskTuple(noValues, stream, tuple.sourceTask, tuple.targetTask, root, 0, 0);
      this.#held.push(this.#standIn);
    }
    this.#standIn.takeEdge(tuple);
  }

  ack(): void {
    for (const tuple of this.#held) this.#collector.ack(tuple);
    this.#countMerged("acked");
  }

  fail(): void {
    for (const tuple of this.#held) this.#collector.fail(tuple);
    this.#countMerged("failed");
  }

  #countMerged(counter: "acked" | "failed"): void {
    for (const [index, stats] of this.#inputs?.entries() ?? [])
      if (stats !== undefined) stats[counter] += this.#merged[index] ?? 0;
  }
}

/**
 * Returns true if more than the tuple's edge matters: it is timed, seen by hooks, traced, or in several trees. A tuple
 * without an edge was added before, or belongs to a subprocess, which acks by id.
 */
function isNeededWhole(tuple: TaskTuple, root: Root): boolean {
  const hasEdge = tuple.edgeHi !== 0 || tuple.edgeLo !== 0;
  return !hasEdge || tuple.settled || tuple.sampledUs !== 0 || tuple.more !== null || root.isMarked || root.isLate;
}
