/** Acks while the line is still in the buffer of a stream. */
// check: fails early-ack in save
import { createWriteStream } from "node:fs";
import { createBolt, defineTopology, OrderSpout, orders, readOrder } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 24).values() }));
  const save = createBolt([], () => {
    const stream = createWriteStream("orders.log", { flags: "a" });
    return (tuple, collector) => {
      stream.write(`order ${readOrder(tuple).id}\n`);
      collector.ack(tuple);
    };
  });
  builder.setBolt("save", save, 1).globalGrouping("orders");
});
