/** The transactions that Trident's coordinator remembers, and their format in ZooKeeper. This code is pure. */
import { findMax, must } from "../platform/base/index.ts";
import { type BatchPlan, noPlan } from "./batch-plan.ts";
import type { EmptyBatch } from "./open-windows.ts";

/** The coordinator's decision for each stream. */
export type BatchMetadata = Readonly<Record<string, unknown>>;

interface Transaction {
  readonly metadata: BatchMetadata;
  readonly plan: BatchPlan;
  /** Undefined before the first attempt, and after the commit. */
  readonly attempt?: number | undefined;
  /** Set until the commit if the batch reads from no source. It then repeats the metadata of the previous batch. */
  readonly empty?: EmptyBatch | undefined;
}

/** The coordinator's znode. It has a table for each field of `Transaction`, by transaction id. */
export interface StoredProgress {
  /** The next transaction to commit. */
  readonly currtx: number;
  readonly attempts: Readonly<Record<string, number>>;
  readonly metadata: Readonly<Record<string, BatchMetadata>>;
  readonly plans: Readonly<Record<string, BatchPlan>>;
  readonly empty: Readonly<Record<string, EmptyBatch>>;
  /** The id of the coordinator that wrote the record, so that records of two coordinators always differ. */
  readonly by: string;
}

/** Holds the uncommitted transactions, and the last committed one, where the next batch starts. */
export class TransactionLog {
  /** The next transaction to commit. */
  current = 1;
  readonly #byId = new Map<number, Transaction>();

  /** True if a transaction has begun and is not committed. */
  get hasPending(): boolean {
    return [...this.#byId.values()].some(({ attempt }) => attempt !== undefined);
  }

  get latestProcessingMs(): number {
    const times = Array.from(this.#byId.keys(), (txid) => this.getPlan(txid).processingMs);
    return findMax(times, 0);
  }

  get(txid: number): Transaction | undefined {
    return this.#byId.get(txid);
  }

  has(txid: number): boolean {
    return this.#byId.has(txid);
  }

  getPlan(txid: number): BatchPlan {
    return this.get(txid)?.plan ?? noPlan;
  }

  /** Adds or replans a transaction. It keeps the fields that are not given. */
  plan(txid: number, planned: Omit<Transaction, "attempt">): void {
    this.#byId.set(txid, { ...this.get(txid), ...planned });
  }

  addAttempt(txid: number): void {
    const planned = must(this.get(txid), "a planned transaction");
    this.#byId.set(txid, { ...planned, attempt: (planned.attempt ?? -1) + 1 });
  }

  commit(txid: number): void {
    const { metadata, plan } = must(this.get(txid), "the committed transaction");
    this.#byId.set(txid, { metadata, plan });
    this.#byId.delete(txid - 1);
    this.current = txid + 1;
  }

  /** Sets a stream's metadata to null in all transactions. */
  clearMetadata(streamId: string): void {
    for (const [txid, each] of this.#byId)
      this.#byId.set(txid, { ...each, metadata: { ...each.metadata, [streamId]: null } });
  }

  load({ currtx, attempts, metadata, plans, empty }: StoredProgress): void {
    this.current = currtx;
    for (const [id, each] of Object.entries(metadata))
      this.#byId.set(Number(id), {
        metadata: each,
        plan: must(plans[id], "a transaction's plan"),
        attempt: attempts[id],
        empty: empty[id],
      });
  }

  toStored(by: string): StoredProgress {
    return {
      currtx: this.current,
      attempts: this.#tabulate(({ attempt }) => attempt),
      metadata: this.#tabulate(({ metadata }) => metadata),
      plans: this.#tabulate(({ plan }) => plan),
      empty: this.#tabulate(({ empty }) => empty),
      by,
    };
  }

  #tabulate<T>(getField: (transaction: Transaction) => T | undefined): Record<string, T> {
    const table: Record<string, T> = {};
    for (const [txid, each] of this.#byId) {
      const value = getField(each);
      if (value !== undefined) table[txid] = value;
    }
    return table;
  }
}
