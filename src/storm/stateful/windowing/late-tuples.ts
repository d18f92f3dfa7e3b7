/**
 * Counts and acks the tuples that a windowed bolt drops as late. On a cluster the ack waits until the count is stored,
 * so that killing the worker cannot hide the loss.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { hasDurableLosses, isLocalRun, LossCounter, type SystemContext, type Tuple } from "../../topology/index.ts";

export class LateTuples {
  readonly #context: SystemContext;
  readonly #ack: (tuple: Tuple) => void;
  readonly #counter: LossCounter;
  readonly #unacked: Tuple[] = [];
  /** This task's count from earlier workers, or null until it has been read. */
  #inherited: number | null = null;
  #dropped = 0;
  #stored = 0;
  #storing: Promise<void> | null = null;

  constructor(context: SystemContext, ack: (tuple: Tuple) => void) {
    this.#context = context;
    this.#ack = ack;
    this.#counter = new LossCounter(context, "late-tuples", String(context.thisTaskIndex));
  }

  add(tuple: Tuple): void {
    // Update the metric now, because a local run may end before the next `store`.
    if (isLocalRun(this.#context)) this.#context.registerCounter("late-tuples").increment();
    else this.#dropped++;
    if (hasDurableLosses(this.#context)) this.#unacked.push(tuple);
    else this.#ack(tuple);
    if (this.#unacked.length === 1) void this.store();
  }

  /** Stores the count. Call it at each watermark. It never rejects, and the next call retries after a failure. */
  async store(): Promise<void> {
    if (this.#dropped === this.#stored) return;
    this.#storing ??= this.#write();
    await this.#storing;
  }

  async #write(): Promise<void> {
    const dropped = this.#dropped;
    const tuples = this.#unacked.splice(0);
    try {
      await this.#counter.update(({ count }) => {
        this.#inherited ??= count;
        return { count: this.#inherited + dropped };
      });
      this.#stored = dropped;
    } catch (error) {
      // Ack anyway: the topology must keep running without ZooKeeper, and timed-out tuples would be counted twice.
      this.#context.runtime.log.warn(`Could not store the late tuple count yet: ${getErrorMessage(error)}`);
    }
    this.#storing = null;
    for (const tuple of tuples) this.#ack(tuple);
    if (this.#unacked.length > 0) await this.store();
  }
}
