/** Publishes what no input changes, so a loss would not show. */
// check: unknown
import { createBolt, defineTopology, OrderSpout } from "./parts.ts";

export default defineTopology((builder) => {
  const save = createBolt([], (context) => {
    context.publish("status", () => "ready");
    return (tuple, collector) => collector.ack(tuple);
  });
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("save", save).shuffleGrouping("orders");
});
