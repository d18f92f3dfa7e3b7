/** Keeps a cache in a variable of the module. Losing it does no harm. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const lengths = new Map<string, number>();

const measure = () =>
  createBolt(["id", "length"], () => (tuple, collector) => {
    const { id, customer } = readOrder(tuple);
    if (!lengths.has(customer)) lengths.set(customer, customer.length);
    collector.emit(tuple, [id, lengths.get(customer)]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("measure", measure(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("measure");
});
