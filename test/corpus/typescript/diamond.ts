/** Each order reaches the last bolt by two paths. */
// check: holds at-least-once
import { createBolt, defineTopology, OrderSpout, orders, print, readOrder } from "./parts.ts";

const charge = (kind: string, rate: number) =>
  createBolt(["id", "kind", "amount"], () => (tuple, collector) => {
    const { id, amount } = readOrder(tuple);
    collector.emit(tuple, [id, kind, amount * rate]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 60).values() }));
  builder.setBolt("tax", charge("tax", 0.25), 2).shuffleGrouping("orders");
  builder.setBolt("fee", charge("fee", 0.5), 2).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).fieldsGrouping("tax", ["id"]).fieldsGrouping("fee", ["id"]);
});
