/** Gives your Points the purchases of a file, four in each batch. 把文件里的购买记录交给你的 Points，每批四条。 */
import { readFileSync } from "node:fs";
import { decodeText, type TopologyDefinition } from "storm-lab";
import { FixedBatchSpout, TridentTopology, type TridentTuple } from "storm-lab/trident";
import { Database } from "./database.ts";
import { Points } from "./points.ts";

export default function points([file = "purchases.txt"]: readonly string[]): TopologyDefinition {
  const lines = decodeText(readFileSync(file), file).trim().split(/\r?\n/);
  const purchases = lines.map((line) => line.split(" ")).map(([customer, points]) => [customer, Number(points)]);
  const topology = new TridentTopology();
  topology
    .newStream("purchases", new FixedBatchSpout(["customer", "points"], 4, ...purchases))
    .partitionPersist({ guarantee: "transactional", makeState: () => new PointsState() }, ["customer", "points"], {
      updateState: (state: PointsState, tuples) => state.add(tuples),
    });
  const conf = { "topology.trident.batch.emit.interval.millis": 50 };
  return { name: "points", conf, topology: topology.build() };
}

/** Trident calls `beginCommit`, `add` and `commit` for each attempt. 每次尝试时，这三个方法依次被调用。 */
class PointsState {
  private readonly database = new Database();
  private txid = 0;

  beginCommit(txid: number): void {
    this.txid = txid;
    this.database.beginCommit(txid);
  }

  add(purchases: readonly TridentTuple[]): void {
    new Points().addBatch(this.txid, purchases, this.database);
  }

  commit(): void {
    this.database.commit();
  }
}
