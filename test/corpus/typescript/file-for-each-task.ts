/** Each task has a file with a heading, and skips the orders that are in it. */
// check: holds exactly-once
import { appendFileSync, mkdirSync, readFileSync } from "node:fs";
import { createBolt, defineTopology, OrderSpout, orders, readOrder } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 24).values() }));
  const save = createBolt([], (context) => {
    const file = `saved/part-${context.thisTaskId}.txt`;
    mkdirSync("saved", { recursive: true });
    appendFileSync(file, "kind number\n");
    return (tuple, collector) => {
      const line = `order ${readOrder(tuple).id}\n`;
      if (!readFileSync(file, "utf8").includes(line)) appendFileSync(file, line);
      collector.ack(tuple);
    };
  });
  builder.setBolt("save", save, 2).fieldsGrouping("orders", ["customer"]);
});
