/** Writes all totals after each order, but never reads them again. */
// check: fails state-in-memory in save
import { writeFileSync } from "node:fs";
import { createBolt, defineTopology, OrderSpout, orders, readOrder } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 24).values() }));
  const save = createBolt([], () => {
    const totals = new Map<string, number>();
    return (tuple, collector) => {
      const { customer, amount } = readOrder(tuple);
      totals.set(customer, (totals.get(customer) ?? 0) + amount);
      writeFileSync("totals.csv", [...totals].join("\n"));
      collector.ack(tuple);
    };
  });
  builder.setBolt("save", save, 1).globalGrouping("orders");
});
