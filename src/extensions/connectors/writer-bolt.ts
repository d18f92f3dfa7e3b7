/** A bolt that writes tuples to a database. */
import { isStormLabError } from "../../platform/base/index.ts";
import { type Database, findRefusedStatements, type Statement } from "../../runtime/index.ts";
import { type Conf, hidePassword, type SystemContext } from "../../storm/topology/index.ts";
import { BatchWriterBolt, type Entry, sinkAddressKey } from "./batch-writer-bolt.ts";

type Batch = readonly Entry<readonly Statement[]>[];

/**
 * Acks a tuple when the database has it. If the database is away or refuses the tuple, the tuple fails and the error
 * is reported. So a tuple may be written more than once.
 */
export abstract class DatabaseWriterBolt extends BatchWriterBolt<readonly Statement[]> {
  private readonly address: string;
  private database!: Database;

  /** `address`: `sqlite:/folder/file.db` or `redis://[user:password@]host[:port][/0]`. */
  constructor(address: string) {
    super();
    this.address = address;
  }

  /** Returns the conf key by which the plans of `down` and `up` know that the topology uses this database. */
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
      // Nothing was written. Most likely one tuple is to blame, so each half is tried by itself.
      if (batch.length > 1 && isStormLabError(error, "SL-DATABASE-REFUSED")) return this.writeHalves(batch);
      return this.fail(batch, error);
    }
    this.ack(batch);
  }

  /** The statements that were not refused are done. A second try would repeat them. */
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
