/**
 * A bolt that writes tuples to a sink in batches. The next batch accumulates during each write, so batches grow when
 * the sink is slow, and no tuple waits for a batch to fill.
 */
import { asyncCodeError } from "../platform/base/index.ts";
import {
  BaseRichBolt,
  type Conf,
  isTick,
  type OutputCollector,
  type SystemContext,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../storm/topology/index.ts";

/** The maximum number of tuples in a batch, and in the queue for the next batch. Larger batches are barely faster. */
const batchMax = 1000;

export interface Entry<T> {
  readonly tuple: Tuple;
  readonly data: T;
}

/** The base class of bolts that write in batches. `T` is the record written for each tuple. */
export abstract class BatchWriterBolt<T> extends BaseRichBolt {
  private context!: SystemContext;
  private collector!: OutputCollector;
  private gathered: Entry<T>[] = [];
  private writing: Promise<void> | null = null;
  private capacityWaiter: PromiseWithResolvers<void> | null = null;

  /** Opens the connection to the sink. */
  protected abstract connect(context: SystemContext): Promise<void>;

  /** Closes the connection to the sink. */
  protected abstract disconnect(): Promise<void>;

  /** Returns what to write for a tuple. An error fails the tuple. */
  protected abstract convert(tuple: Tuple): T;

  /** Writes the batch, and acks or fails each tuple. Never rejects. */
  protected abstract write(batch: readonly Entry<T>[]): Promise<void>;

  /**
   * Opens the connection. A bolt for a database throws SL-DATABASE-ADDRESS, SL-DATABASE-UNREACHABLE and
   * SL-DATABASE-REFUSED.
   */
  override async prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): Promise<void> {
    this.context = toSystemContext(context);
    this.collector = collector;
    await this.connect(this.context);
    this.context.addFailureCleanup(() => this.disconnect());
  }

  override execute(tuple: Tuple): void | Promise<void> {
    if (isTick(tuple)) return;
    try {
      this.gathered.push({ tuple, data: this.convert(tuple) });
    } catch (error) {
      // A replay would meet the same mistake in the program.
      if (asyncCodeError.is(error)) throw error;
      this.fail([{ tuple }], error);
      return;
    }
    this.context.unfinished++;
    this.writing ??= this.writeAll();
    if (this.gathered.length < batchMax) return;
    this.capacityWaiter ??= Promise.withResolvers();
    return this.capacityWaiter.promise;
  }

  /** Waits for the writes that are under way, and closes the connection. */
  override async cleanup(): Promise<void> {
    await this.writing;
    await this.disconnect();
  }

  private async writeAll(): Promise<void> {
    while (this.gathered.length > 0) {
      const batch = this.gathered;
      this.gathered = [];
      this.capacityWaiter?.resolve();
      this.capacityWaiter = null;
      await this.write(batch);
      this.context.unfinished -= batch.length;
    }
    this.writing = null;
  }

  /** Splits the batch in two, and writes the halves in sequence. */
  protected async writeHalves(batch: readonly Entry<T>[]): Promise<void> {
    const half = batch.length >> 1;
    await this.write(batch.slice(0, half));
    await this.write(batch.slice(half));
  }

  /** Acks the tuples. */
  protected ack(batch: readonly Entry<T>[]): void {
    for (const { tuple } of batch) this.collector.ack(tuple);
  }

  /** Reports the error, and fails the tuples. */
  protected fail(batch: readonly { readonly tuple: Tuple }[], error: unknown): void {
    this.collector.reportError(error instanceof Error ? error : new Error(String(error)));
    for (const { tuple } of batch) this.collector.fail(tuple);
  }
}
