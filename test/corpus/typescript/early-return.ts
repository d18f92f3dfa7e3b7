/** Returns without an ack for the tuples that it leaves out. */
// check: fails missing-ack in large
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const large = () =>
  createBolt(["id", "gross"], () => (tuple, collector) => {
    const { id, amount } = readOrder(tuple);
    if (amount <= 80) return;
    collector.emit(tuple, [id, amount]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("large", large(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("large");
});
