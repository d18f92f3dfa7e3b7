/** Acks, and then does its work. */
// check: fails early-ack in mail
import { createBolt, defineTopology, OrderSpout, readOrder } from "./parts.ts";

const mail = () =>
  createBolt([], () => (tuple, collector) => {
    collector.ack(tuple);
    console.log(`thank you for order ${readOrder(tuple).id}`);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("mail", mail(), 2).shuffleGrouping("orders");
});
