/**
 * Counts the data that a topology has lost. A count outlives its worker, and ends with its topology.
 * docs/design/connectors.md says why it is no error.
 */
import type { SystemContext } from "./system-context.ts";

/** Each is also the name of a counter among the component's metrics. */
export const lossKinds = ["late-tuples", "deleted-records"] as const;
export type LossKind = (typeof lossKinds)[number];

/** A count, with what it takes to recognize a replay. */
export interface LossCount {
  readonly count: number;
  /** The newest batch that has changed the count, and its share of it. */
  readonly batch?: { readonly txid: number; readonly count: number } | undefined;
  /** The newest ranges of offsets that are counted, ascending and disjoint. `to` is exclusive. */
  readonly ranges?: readonly { readonly from: number; readonly to: number }[] | undefined;
}

export interface Loss extends LossCount {
  readonly kind: LossKind;
  /** Absent means that it is unknown. */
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
  /** Null means that the store must be asked. */
  #stored: LossCount | null = null;
  #metric = 0;

  /** `name` tells it from the component's other counters of this kind, and is the same in the next worker. */
  constructor(task: Task, kind: LossKind, name: string) {
    this.#task = task;
    this.#kind = kind;
    this.#key = `${task.thisComponentId}-${kind}-${name}`;
  }

  /**
   * Resolves when the changed count is stored. Calls must not overlap. `change` may be called twice, and returns
   * its argument to change nothing; then only the first call asks the store. Rejects with the store's errors.
   */
  async update(change: (before: LossCount) => LossCount): Promise<void> {
    if (this.#stored !== null && change(this.#stored) === this.#stored) return;
    const { losses, thisComponentId: component } = this.#task;
    // A write that fails may still have arrived, and another worker may have had the key meanwhile.
    this.#stored = null;
    const before = (await losses.getLoss(this.#key)) ?? { count: 0 };
    const after = change(before);
    if (after !== before) await losses.setLoss(this.#key, { ...after, kind: this.#kind, component });
    this.#stored = after;
    if (after.count !== this.#metric) this.#task.registerCounter(this.#kind).increment(after.count - this.#metric);
    this.#metric = after.count;
  }
}

/** Counts the loss of a batch at its commit. A replay replaces the share of the attempt before, also with 0. */
export function countBatchLoss(before: LossCount, txid: number, count: number): LossCount {
  const { batch = { txid, count: 0 } } = before;
  const counted = batch.txid === txid ? batch.count : 0;
  if (txid < batch.txid || count === counted) return before;
  return { count: before.count - counted + count, batch: { txid, count } };
}
