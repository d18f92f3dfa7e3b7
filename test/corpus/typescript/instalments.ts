/** Emits three equal tuples for each order. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, orders, print, readOrder } from "./parts.ts";

const split = () =>
  createBolt(["customer", "amount"], () => (tuple, collector) => {
    const { customer, amount } = readOrder(tuple);
    for (let month = 0; month < 3; month++) collector.emit(tuple, [customer, Math.ceil(amount / 3)]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 50).values() }));
  builder.setBolt("split", split(), 2).localOrShuffleGrouping("orders");
  builder.setBolt("print", print(), 3).partialKeyGrouping("split", ["customer"]);
});
