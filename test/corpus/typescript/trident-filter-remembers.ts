/** A Trident filter remembers the ids that it has seen, and so empties a replayed batch. */
// check: fails replay-ignored in NewOrders
import { Count, DatabaseMapStateFactory, FixedBatchSpout, TridentTopology, type TridentTuple } from "storm-lab/trident";
import { orders, ordersFile } from "./parts.ts";

class NewOrders {
  readonly seen = new Set<string>();

  isKeep(tuple: TridentTuple): boolean {
    return this.seen.size < this.seen.add(tuple.getString(0)).size;
  }
}

export default () => {
  const topology = new TridentTopology();
  const state = new DatabaseMapStateFactory<number>(`sqlite:${ordersFile}.db`, "sold");
  topology
    .newStream("orders", new FixedBatchSpout(["id", "customer", "product", "amount"], 10, ...orders.slice(0, 30)))
    .partitionBy(["id"])
    .each(["id"], new NewOrders())
    .groupBy(["product"])
    .persistentAggregate(state, ["id"], new Count(), ["sold"]);
  return { name: "orders", topology: topology.build() };
};
