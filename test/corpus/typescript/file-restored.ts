/** Replaces its file of totals after each order, and reads it at its start. */
// check: holds at-least-once
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createBolt, defineTopology, OrderSpout, orders, readOrder } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 24).values() }));
  const save = createBolt([], () => {
    const totals: Record<string, number> = existsSync("totals.json")
      ? JSON.parse(readFileSync("totals.json", "utf8"))
      : {};
    return (tuple, collector) => {
      const { customer, amount } = readOrder(tuple);
      totals[customer] = (totals[customer] ?? 0) + amount;
      writeFileSync("totals.new", JSON.stringify(totals));
      renameSync("totals.new", "totals.json");
      collector.ack(tuple);
    };
  });
  builder.setBolt("save", save, 1).globalGrouping("orders");
});
