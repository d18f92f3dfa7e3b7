/** A bolt that writes tuples to a database. */
import { isStormLabError } from "../platform/base/index.ts";
import { type Database, findRefusedStatements, type Statement } from "../runtime/index.ts";
import { type Conf, hidePassword, type SystemContext, sinkAddressKey } from "../storm/topology/index.ts";
import { BatchWriterBolt, type Entry } from "./batch-writer-bolt.ts";

type Batch = readonly Entry<readonly Statement[]>[];

/**
 * Acks a tuple once it is written. If the database is unreachable or rejects the tuple, the tuple fails and the error
 * is reported, so a tuple may be written more than once.
 */
export abstract class DatabaseWriterBolt extends BatchWriterBolt<readonly Statement[]> {
  private readonly address: string;
  private database!: Database;

  /** `address`: `sqlite:/folder/file.db` or `redis://[user:password@]host[:port][/0]`. */
  constructor(address: string) {
    super();
    this.address = address;
  }

  /** Returns the conf key that tells `down` and `up` that the topology uses this database. */
  getComponentConfiguration(): Conf {
    return { [sinkAddressKey]: hidePassword(this.address) };
  }

  protected override async connect({ runtime }: SystemContext): Promise<void> {
    this.database = await runtime.databases.open(this.address);
  }

  protected override disconnect(): Promise<void> {
    return this.database.close();
  }

  protected override async write(batch: Batch): Promise<void> {
    try {
      await this.database.run(batch.flatMap(({ data }) => data));
    } catch (error) {
      const refusals = findRefusedStatements(error);
      if (refusals !== null) return this.settlePartly(batch, refusals);
      // Nothing was written. A single tuple is the likely cause, so retry each half separately.
      if (batch.length > 1 && isStormLabError(error, "SL-DATABASE-REFUSED")) return this.writeHalves(batch);
      return this.fail(batch, error);
    }
    this.ack(batch);
  }

  /** Fails the rejected tuples and acks the rest. Retrying the batch would repeat the statements that succeeded. */
  private settlePartly(batch: Batch, refusals: ReadonlyMap<number, Error>): void {
    let start = 0;
    for (const entry of batch) {
      const error = entry.data.map((_, index) => refusals.get(start + index)).find((each) => each !== undefined);
      start += entry.data.length;
      if (error === undefined) this.ack([entry]);
      else this.fail([entry], error);
    }
  }
}
