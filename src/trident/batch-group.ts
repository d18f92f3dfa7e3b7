/** Tracks the received and expected messages of each batch of a batch group, within one task. */

import type { Clock } from "../runtime/index.ts";
import { TimeCacheMap } from "../storm/coordination/index.ts";
import type { Tuple } from "../storm/topology/index.ts";
import { noPlan } from "./batch-plan.ts";
import { SourceActivity } from "./source-activity.ts";
import type { Batch } from "./steps/step.ts";

/** The tuple tree of a batch may live for this many message timeouts. */
export const timeoutsPerBatch = 2;

/** The number of reports (control messages with tuple counts) that a task expects for each batch. */
export interface ExpectedReports {
  /**
   * Reports due before the commit: from tasks that do not commit, and from the coordinator if this task is a source.
   */
  readonly early: number;
  /** Reports from tasks that have committed. */
  readonly late: number;
}

export class BatchProgress implements Batch {
  readonly txid: number;
  readonly attempt: number;
  memory: unknown[] = [];
  /** The number of tuples received. `announced` is the number that the senders have reported. */
  received = 0;
  announced = 0;
  early = 0;
  late = 0;
  isCommitting = false;
  isLast = false;
  plan = noPlan;
  readonly activity = new SourceActivity();
  /** True means that the batch needs nothing more from this task. */
  isOver = false;
  failure: Error | null = null;
  /**
   * A message whose ack is withheld until the batch is complete. If the task restarts and loses its partial results,
   * this message times out, so the batch is replayed.
   */
  held: Tuple | null = null;
  /** The number of tuples sent, by task id. */
  sent: number[] = [];

  constructor(txid: number, attempt: number) {
    this.txid = txid;
    this.attempt = attempt;
  }

  countSent(tasks: readonly number[]): void {
    for (let i = 0; i < tasks.length; i++) {
      const task = tasks[i] as number;
      this.sent[task] = (this.sent[task] ?? 0) + 1;
    }
  }
}

export class BatchesInProgress {
  readonly expected: ExpectedReports;
  private readonly batches: TimeCacheMap<number, BatchProgress>;
  private latest: BatchProgress | null = null;

  /** `expiryMs`: how long a batch may take. */
  constructor(clock: Clock, expiryMs: number, expected: ExpectedReports) {
    this.expected = expected;
    this.batches = new TimeCacheMap(clock, expiryMs);
  }

  /** Returns the batch, or null when a later attempt has already begun. */
  find(txid: number, attempt: number): BatchProgress | null {
    const { latest } = this;
    if (latest !== null && latest.txid === txid && latest.attempt === attempt) return latest;
    const known = this.batches.get(txid);
    if (known !== undefined && known.attempt > attempt) return null;
    if (known !== undefined && known.attempt === attempt) {
      this.latest = known;
      return known;
    }
    if (known !== undefined) this.batches.take(txid);
    const begun = new BatchProgress(txid, attempt);
    this.batches.set(txid, begun);
    this.latest = begun;
    return begun;
  }

  /** Ends the batch. Its entry is kept, so that late tuples of an earlier attempt are recognized. */
  end(batch: BatchProgress): void {
    batch.isOver = true;
    batch.memory = [];
    batch.plan = noPlan;
    batch.sent = [];
  }

  /** Forgets a batch that has no other attempts. */
  forget(batch: BatchProgress): void {
    this.batches.take(batch.txid);
    if (this.latest === batch) this.latest = null;
  }
}
