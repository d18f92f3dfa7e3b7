/** Leaves most tuples out, and acks them all. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const large = () =>
  createBolt(["id", "gross"], () => (tuple, collector) => {
    const { id, amount } = readOrder(tuple);
    if (amount > 80) collector.emit(tuple, [id, amount]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("large", large(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("large");
});
