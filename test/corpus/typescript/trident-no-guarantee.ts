/** Counts with Trident, in a state that does not know its batches. */
// check: holds at-least-once
import { Count, DatabaseMapStateFactory, FixedBatchSpout, TridentTopology } from "storm-lab/trident";
import { orders, ordersFile } from "./parts.ts";

export default () => {
  const topology = new TridentTopology();
  const state = new DatabaseMapStateFactory<number>(`sqlite:${ordersFile}.db`, "sold", "none");
  topology
    .newStream("orders", new FixedBatchSpout(["id", "customer", "product", "amount"], 10, ...orders.slice(0, 30)))
    .groupBy(["product"])
    .persistentAggregate(state, ["id"], new Count(), ["sold"]);
  return { name: "orders", topology: topology.build() };
};
