/** Anchors and acks, behind a spout that replays. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const tax = () =>
  createBolt(["id", "gross"], () => (tuple, collector) => {
    const { id, amount } = readOrder(tuple);
    collector.emit(tuple, [id, amount * 1.19]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("tax", tax(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("tax");
});
