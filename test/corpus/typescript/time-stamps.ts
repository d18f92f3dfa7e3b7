/** Puts the time into each tuple, so no two runs have the same tuples. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const stamp = () =>
  createBolt(["id", "time"], () => (tuple, collector) => {
    collector.emit(tuple, [readOrder(tuple).id, new Date().toISOString()]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("stamp", stamp(), 2).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("stamp");
});
