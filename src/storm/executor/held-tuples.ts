/**
 * Keeps the tuples in an open window from timing out. A quiet stream can leave a window open for any length of time,
 * and a replay would put its tuples into the window twice.
 */
import { readMessageTimeoutMs } from "../topology/index.ts";
import type { BoltTask } from "./bolt-task.ts";
import type { BoltExecutor } from "./executor.ts";
import type { TaskTuple } from "./tuple.ts";

/** A tuple is renewed at the second look, which must come before the second sweep of `QueueProbes`. */
const looksPerTimeout = 4;
/** A look may be this early, because it would otherwise have to wait for the next call. */
const earlyMs = 500;

export class HeldTuples {
  /** What each task held at the last look. Most of these tuples are acked before the next, and cost no message. */
  readonly #seen = new Map<BoltTask, { readonly atMs: number; readonly tuples: readonly TaskTuple[] }>();

  /** Call it once a second. It goes by `nowMs`, because a slow bolt delays the calls. */
  renew(bolts: readonly BoltExecutor[], nowMs: number): void {
    for (const { tasks } of bolts)
      for (const task of tasks) {
        const { holder, trees, conf } = task.context;
        trees?.renew();
        task.results?.onSecond();
        if (holder?.listTuples === undefined) continue;
        const seen = this.#seen.get(task);
        if (seen !== undefined && nowMs - seen.atMs < readMessageTimeoutMs(conf) / looksPerTimeout - earlyMs) continue;
        for (const tuple of seen?.tuples ?? []) if (!tuple.settled) task.resetTimeout(tuple);
        this.#seen.set(task, { atMs: nowMs, tuples: holder.listTuples() as readonly TaskTuple[] });
      }
  }
}
