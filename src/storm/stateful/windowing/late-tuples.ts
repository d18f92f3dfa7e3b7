/**
 * Counts and acks the tuples that a windowed bolt drops as late. On a cluster the ack waits until the count is stored,
 * so a killed worker hides no loss.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { hasDurableLosses, isLocalRun, LossCounter, type SystemContext, type Tuple } from "../../topology/index.ts";

export class LateTuples {
  readonly #context: SystemContext;
  readonly #ack: (tuple: Tuple) => void;
  readonly #counter: LossCounter;
  readonly #unacked: Tuple[] = [];
  /** The count of this task in earlier workers. Null means that it was not read yet. */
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
    // A local run reads the metric at its end, which may come before the next `store`.
    if (isLocalRun(this.#context)) this.#context.registerCounter("late-tuples").increment();
    else this.#dropped++;
    if (hasDurableLosses(this.#context)) this.#unacked.push(tuple);
    else this.#ack(tuple);
    if (this.#unacked.length === 1) void this.store();
  }

  /** Call it at each watermark. It never rejects: the next call tries again. */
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
      // Best effort: a topology goes on without ZooKeeper, and tuples that time out would be counted again.
      this.#context.runtime.log.warn(`The count of late tuples is not stored yet: ${getErrorMessage(error)}`);
    }
    this.#storing = null;
    for (const tuple of tuples) this.#ack(tuple);
    if (this.#unacked.length > 0) await this.store();
  }
}
