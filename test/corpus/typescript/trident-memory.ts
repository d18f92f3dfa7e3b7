/** Counts with Trident, but in memory. */
// check: fails state-in-memory in sold
import { Count, FixedBatchSpout, MemoryMapStateFactory, TridentTopology } from "storm-lab/trident";
import { orders } from "./parts.ts";

export default () => {
  const topology = new TridentTopology();
  const products = orders.map(([, , product]) => [product]);
  topology
    .newStream("orders", new FixedBatchSpout(["product"], 40, ...products))
    .persistentAggregate(new MemoryMapStateFactory<number>("sold"), ["product"], new Count(), ["sold"])
    .parallelismHint(2);
  return { name: "orders", topology: topology.build() };
};
