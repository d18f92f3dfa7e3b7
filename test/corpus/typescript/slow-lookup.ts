/** Waits for a timer of random length before each emit. */
// check: holds at-least-once
import { setTimeout as sleep } from "node:timers/promises";
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const lookup = () =>
  createBolt(["id", "customer"], () => async (tuple, collector) => {
    await sleep(Math.random() * 50);
    const { id, customer } = readOrder(tuple);
    collector.emit(tuple, [id, customer.toUpperCase()]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("lookup", lookup(), 3).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("lookup");
});
