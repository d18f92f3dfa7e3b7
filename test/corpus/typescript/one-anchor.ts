/**
 * Anchors the sum of a batch only to its last tuple.
 * If the sum is lost, a total is too small although a tuple was replayed.
 */
// check: fails unanchored-emit in batch
import type { Tuple } from "storm-lab";
import { createBolt, defineTopology, OrderSpout, orders, readOrder, UniqueTotals, withCheckpoints } from "./parts.ts";

const batch = () =>
  createBolt(["id", "customer", "product", "amount"], () => {
    const held: Tuple[] = [];
    return (tuple, collector) => {
      if (tuple.getSourceStreamId() !== "__tick") return void held.push(tuple);
      for (const [customer, tuples] of Map.groupBy(held, (each) => readOrder(each).customer))
        collector.emit(tuples.slice(-1), [
          "",
          customer,
          "",
          tuples.reduce((sum, each) => sum + readOrder(each).amount, 0),
        ]);
      for (const each of held.splice(0)) collector.ack(each);
    };
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 30).values() }));
  builder.setBolt("batch", batch()).shuffleGrouping("orders").addConfiguration("topology.tick.tuple.freq.secs", 2);
  builder.setBolt("totals", new UniqueTotals({ remembersIds: false })).shuffleGrouping("batch");
}, withCheckpoints);
