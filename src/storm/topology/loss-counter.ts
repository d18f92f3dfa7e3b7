/**
 * Counts the data that a topology has lost. The counts survive worker restarts, and are removed with the topology.
 * docs/design/connectors.md explains why losses are counted rather than reported as errors.
 */

import type { LossCount, LossKind } from "./loss-store.ts";
import type { SystemContext } from "./system-context.ts";

type Task = Pick<SystemContext, "thisComponentId" | "losses" | "registerCounter">;

export class LossCounter {
  readonly #task: Task;
  readonly #kind: LossKind;
  readonly #key: string;
  /** The cached count, or null if it must be read from the store. */
  #stored: LossCount | null = null;
  #metric = 0;

  /** `name` distinguishes the component's counters of this kind, and must be stable across worker restarts. */
  constructor(task: Task, kind: LossKind, name: string) {
    this.#task = task;
    this.#kind = kind;
    this.#key = `${task.thisComponentId}-${kind}-${name}`;
  }

  /**
   * Applies `change` and stores the result. Calls must not overlap. `change` may be called twice. If it returns its
   * argument, the store is accessed only to fill the cache. Rejects with the store's errors.
   */
  async update(change: (before: LossCount) => LossCount): Promise<void> {
    if (this.#stored !== null && change(this.#stored) === this.#stored) return;
    const { losses, thisComponentId: component } = this.#task;
    // Invalidate the cache: a failed write may still have been applied, or another worker may have written the key.
    this.#stored = null;
    const before = (await losses.getLoss(this.#key)) ?? { count: 0 };
    const after = change(before);
    if (after !== before) await losses.setLoss(this.#key, { ...after, kind: this.#kind, component });
    this.#stored = after;
    if (after.count !== this.#metric) this.#task.registerCounter(this.#kind).increment(after.count - this.#metric);
    this.#metric = after.count;
  }
}

/** Adds a batch's loss when it commits. A replay replaces the previous attempt's contribution, even with 0. */
export function countBatchLoss(before: LossCount, txid: number, count: number): LossCount {
  const { batch = { txid, count: 0 } } = before;
  const counted = batch.txid === txid ? batch.count : 0;
  if (txid < batch.txid || count === counted) return before;
  return { count: before.count - counted + count, batch: { txid, count } };
}
