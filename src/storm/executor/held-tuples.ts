/**
 * Keeps the tuples in an open window from timing out. A quiet stream can leave a window open for any length of time,
 * and a replay would put its tuples into the window twice.
 */
import { readMessageTimeoutMs } from "../topology/index.ts";
import type { BoltTask } from "./bolt-task.ts";
import type { BoltExecutor } from "./executor.ts";
import type { TaskTuple } from "./tuple.ts";

/** A tuple is renewed at the second look, which leaves a third of the timeout for its way to the window. */
const looksPerTimeout = 3;

export class HeldTuples {
  /** What each task held at the last look. Most of these tuples are acked before the next, and cost no message. */
  readonly #seen = new Map<BoltTask, readonly TaskTuple[]>();
  #seconds = 0;

  /** Call it once a second. */
  renew(bolts: readonly BoltExecutor[]): void {
    this.#seconds++;
    for (const { tasks } of bolts)
      for (const task of tasks) {
        const { holder, trees, conf } = task.context;
        trees?.renew();
        task.results?.onSecond();
        if (holder?.listTuples === undefined) continue;
        const intervalSecs = Math.max(1, Math.floor(readMessageTimeoutMs(conf) / 1000 / looksPerTimeout));
        if (this.#seconds % intervalSecs !== 0) continue;
        for (const tuple of this.#seen.get(task) ?? []) if (!tuple.settled) task.resetTimeout(tuple);
        this.#seen.set(task, holder.listTuples() as readonly TaskTuple[]);
      }
  }
}
