/** Knows the customers that it has seen from a variable of the module. */
// check: fails shared-variable in first, replay-ignored in first
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const seen = new Set<string>();

const first = () =>
  createBolt(["customer"], () => (tuple, collector) => {
    const { customer } = readOrder(tuple);
    if (!seen.has(customer)) collector.emit(tuple, [customer]);
    seen.add(customer);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("first", first(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("first");
});
