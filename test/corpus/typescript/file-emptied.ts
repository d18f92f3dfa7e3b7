/** Empties its file at each start. */
// check: fails file-overwritten in save
import { openSync, writeSync } from "node:fs";
import { createBolt, defineTopology, OrderSpout, orders, readOrder } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 24).values() }));
  const save = createBolt([], () => {
    const file = openSync("orders.log", "w");
    return (tuple, collector) => {
      writeSync(file, `order ${readOrder(tuple).id}\n`);
      collector.ack(tuple);
    };
  });
  builder.setBolt("save", save, 1).globalGrouping("orders");
});
