/** Fails a tuple now and then, and the spout emits it again. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const send = () =>
  createBolt(["id"], () => (tuple, collector) => {
    if (Math.random() < 0.05) return collector.fail(tuple);
    collector.emit(tuple, [readOrder(tuple).id]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("send", send(), 2).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("send");
});
