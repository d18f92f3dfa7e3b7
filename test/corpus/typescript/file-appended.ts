/** Appends a line with the time for each order, and waits for the write. */
// check: holds at-least-once
import { appendFile } from "node:fs/promises";
import { createBolt, defineTopology, OrderSpout, orders, readOrder } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 24).values() }));
  const save = createBolt([], () => {
    return async (tuple, collector) => {
      await appendFile("orders.log", `${new Date().toISOString()} order ${readOrder(tuple).id}\n`);
      collector.ack(tuple);
    };
  });
  builder.setBolt("save", save, 2).fieldsGrouping("orders", ["customer"]);
});
