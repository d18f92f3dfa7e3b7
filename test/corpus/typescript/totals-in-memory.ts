/** Publishes totals that are only in a Map. */
// check: fails state-in-memory in totals
import { createBolt, defineTopology, OrderSpout, readOrder } from "./parts.ts";

const totals = () =>
  createBolt([], (context) => {
    const sums = new Map<string, number>();
    context.publish("totals", sums);
    return (tuple, collector) => {
      const { customer, amount } = readOrder(tuple);
      sums.set(customer, (sums.get(customer) ?? 0) + amount);

      collector.ack(tuple);
    };
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("totals", totals(), 2).fieldsGrouping("orders", ["customer"]);
});
