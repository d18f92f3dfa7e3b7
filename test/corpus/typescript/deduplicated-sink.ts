/** The bolt that stores the totals gets each order twice, and knows it by its id. */
// check: holds exactly-once
import { createBolt, defineTopology, OrderSpout, orders, UniqueTotals, withCheckpoints } from "./parts.ts";

const double = () =>
  createBolt(["id", "customer", "product", "amount"], () => (tuple, collector) => {
    collector.emit(tuple, tuple.getValues());
    collector.emit(tuple, tuple.getValues());
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 50).values() }));
  builder.setBolt("double", double(), 2).shuffleGrouping("orders");
  builder.setBolt("totals", new UniqueTotals(), 2).fieldsGrouping("double", ["customer"]);
}, withCheckpoints);
