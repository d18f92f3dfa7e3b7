/**
 * A bolt that writes tuples to a database. While one batch is being written, the next one collects. So batches grow when the database is
 * slow, and no tuple waits for others.
 */
import { isStormLabError } from "../../platform/base/index.ts";
import { type Database, findRefusedStatements, type Statement } from "../../runtime/index.ts";
import {
  BaseRichBolt,
  type Conf,
  isTick,
  type OutputCollector,
  type SystemContext,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../../storm/topology/index.ts";

/** A larger batch hardly saves time. While it is written, at most as many more tuples are taken. */
const batchMax = 1000;

interface Entry {
  readonly tuple: Tuple;
  readonly statements: readonly Statement[];
}

/**
 * Acks a tuple when the database has it. If the database is away or refuses the tuple, the tuple fails and the error is reported. So a
 * tuple may be written more than once.
 */
export abstract class DatabaseWriterBolt extends BaseRichBolt {
  private readonly address: string;
  private context!: SystemContext;
  private collector!: OutputCollector;
  private database!: Database;
  private gathered: Entry[] = [];
  private writing: Promise<void> | null = null;
  private capacityWaiter: PromiseWithResolvers<void> | null = null;

  /** `address`: `sqlite:/folder/file.db` or `redis://[user:password@]host[:port][/0]`. */
  constructor(address: string) {
    super();
    this.address = address;
  }

  /** Returns the statements for a tuple. An error fails the tuple. */
  protected abstract buildStatements(tuple: Tuple): readonly Statement[];

  /** Throws SL-DATABASE-ADDRESS, SL-DATABASE-AWAY and SL-DATABASE-REFUSED. */
  override async prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): Promise<void> {
    this.context = toSystemContext(context);
    this.collector = collector;
    this.database = await this.context.runtime.databases.open(this.address);
    this.context.addFailureCleanup(() => this.database.close());
  }

  override execute(tuple: Tuple): void | Promise<void> {
    // A tick has no data.
    if (isTick(tuple)) return;
    try {
      this.gathered.push({ tuple, statements: this.buildStatements(tuple) });
    } catch (error) {
      this.fail([tuple], error);
      return;
    }
    this.context.unfinished++;
    this.writing ??= this.writeAll();
    if (this.gathered.length < batchMax) return;
    this.capacityWaiter ??= Promise.withResolvers();
    return this.capacityWaiter.promise;
  }

  /** Waits for the writes that are under way, and closes the database. */
  override async cleanup(): Promise<void> {
    await this.writing;
    await this.database.close();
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

  private async write(batch: readonly Entry[]): Promise<void> {
    try {
      await this.database.run(batch.flatMap(({ statements }) => statements));
    } catch (error) {
      const refusals = findRefusedStatements(error);
      if (refusals !== null) return this.settlePartly(batch, refusals);
      if (batch.length > 1 && isStormLabError(error, "SL-DATABASE-REFUSED")) {
        // Nothing was written. Most likely one tuple is to blame, so each half is tried by itself.
        const half = batch.length >> 1;
        await this.write(batch.slice(0, half));
        await this.write(batch.slice(half));
        return;
      }
      this.fail(
        batch.map(({ tuple }) => tuple),
        error,
      );
      return;
    }
    for (const { tuple } of batch) this.collector.ack(tuple);
  }

  /** The statements that were not refused are done. A second try would repeat them. */
  private settlePartly(batch: readonly Entry[], refusals: ReadonlyMap<number, Error>): void {
    let start = 0;
    for (const { tuple, statements } of batch) {
      const error = statements.map((_, index) => refusals.get(start + index)).find((each) => each !== undefined);
      start += statements.length;
      if (error === undefined) this.collector.ack(tuple);
      else this.fail([tuple], error);
    }
  }

  private fail(tuples: readonly Tuple[], error: unknown): void {
    this.collector.reportError(error instanceof Error ? error : new Error(String(error)));
    for (const tuple of tuples) this.collector.fail(tuple);
  }
}
