/**
 * Counts the data that a topology has lost. The counts survive worker restarts, and are removed with the topology.
 * docs/design/connectors.md explains why losses are counted rather than reported as errors.
 */
import type { SystemContext } from "./system-context.ts";

/** The kinds of data loss. Each is also the name of a counter in the component's metrics. */
export const lossKinds = ["late-tuples", "deleted-records"] as const;
export type LossKind = (typeof lossKinds)[number];

/** A loss count, with the data needed to avoid counting a replay twice. */
export interface LossCount {
  readonly count: number;
  /** The latest batch that changed the count, and how much it contributed. */
  readonly batch?: { readonly txid: number; readonly count: number } | undefined;
  /** The newest ranges of offsets that are counted, ascending and disjoint. `to` is exclusive. */
  readonly ranges?: readonly { readonly from: number; readonly to: number }[] | undefined;
}

export interface Loss extends LossCount {
  readonly kind: LossKind;
  /** Absent if the component is unknown. */
  readonly component?: string | undefined;
}

/** The losses of one topology. Each key has one writer at a time. On a cluster, calls throw ZooKeeper's errors. */
export interface LossStore {
  getLoss(key: string): Promise<Loss | null>;
  setLoss(key: string, loss: Loss): Promise<void>;
}

export class MemoryLossStore implements LossStore {
  protected readonly losses = new Map<string, Loss>();

  async getLoss(key: string): Promise<Loss | null> {
    return this.losses.get(key) ?? null;
  }

  async setLoss(key: string, loss: Loss): Promise<void> {
    this.losses.set(key, loss);
  }
}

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
