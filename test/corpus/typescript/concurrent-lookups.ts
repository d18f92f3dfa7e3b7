/** `execute` returns at once. A timer emits and acks later, and in another order. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const lookUp = () =>
  createBolt(["id", "length"], () => (tuple, collector) => {
    const { id, customer, amount } = readOrder(tuple);
    setTimeout(() => {
      collector.emit(tuple, [id, customer.length]);
      collector.ack(tuple);
    }, 10 * amount);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("lookup", lookUp(), 2).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("lookup");
});
