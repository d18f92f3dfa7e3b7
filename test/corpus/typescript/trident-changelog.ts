/** Counts with Trident, in a changelog. */
// check: holds exactly-once
import { ChangelogMapStateFactory, Count, FixedBatchSpout, TridentTopology } from "storm-lab/trident";
import { orders, ordersFile } from "./parts.ts";

export default () => {
  const topology = new TridentTopology();
  const products = orders.map(([, , product]) => [product]);
  topology
    .newStream("orders", new FixedBatchSpout(["product"], 40, ...products))
    .groupBy(["product"])
    .persistentAggregate(new ChangelogMapStateFactory<number>(`sqlite:${ordersFile}.db`, "sold"), [], new Count(), [
      "sold",
    ])
    .parallelismHint(2);
  return { name: "orders", topology: topology.build() };
};
