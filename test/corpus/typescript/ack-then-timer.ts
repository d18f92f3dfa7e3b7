/** Acks, and leaves the work to a timer. */
// check: fails early-ack in mail
import { createBolt, defineTopology, OrderSpout, readOrder } from "./parts.ts";

const mail = () =>
  createBolt([], () => (tuple, collector) => {
    setTimeout(() => console.log(`thank you for order ${readOrder(tuple).id}`), 3000);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("mail", mail(), 2).shuffleGrouping("orders");
});
