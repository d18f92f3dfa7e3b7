/** Emits without the input as its anchor. */
// check: fails unanchored-emit in tax
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const tax = () =>
  createBolt(["id", "gross"], () => (tuple, collector) => {
    const { id, amount } = readOrder(tuple);
    collector.emit([id, amount * 1.19]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("tax", tax(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("tax");
});
