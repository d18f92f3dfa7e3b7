/** The spout ignores `fail`. */
// check: fails no-replay in orders
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const tax = () =>
  createBolt(["id", "gross"], () => (tuple, collector) => {
    const { id, amount } = readOrder(tuple);
    collector.emit(tuple, [id, amount * 1.19]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ replays: false }), 2);
  builder.setBolt("tax", tax(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("tax");
});
