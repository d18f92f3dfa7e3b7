/** Counts with Trident, in a database. */
// check: holds exactly-once
import { Count, DatabaseMapStateFactory, FixedBatchSpout, TridentTopology } from "storm-lab/trident";
import { orders, ordersFile } from "./parts.ts";

export default () => {
  const topology = new TridentTopology();
  const products = orders.map(([, , product]) => [product]);
  topology
    .newStream("orders", new FixedBatchSpout(["product"], 40, ...products))
    .persistentAggregate(
      new DatabaseMapStateFactory<number>(`sqlite:${ordersFile}.db`, "sold"),
      ["product"],
      new Count(),
      ["sold"],
    )
    .parallelismHint(2);
  return { name: "orders", topology: topology.build() };
};
