/** Writes a binary file. */
// check: unknown
import { appendFileSync } from "node:fs";
import { createBolt, defineTopology, OrderSpout, orders, readOrder } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 24).values() }));
  const save = createBolt([], () => {
    return (tuple, collector) => {
      appendFileSync("ids.bin", Uint8Array.of(Number(readOrder(tuple).id)));
      collector.ack(tuple);
    };
  });
  builder.setBolt("save", save, 1).globalGrouping("orders");
});
