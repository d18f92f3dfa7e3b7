/** Inserts rows that have the time in them. */
// check: holds at-least-once
import { SqliteInsertBolt } from "storm-lab";
import { createBolt, defineTopology, OrderSpout, ordersFile, readOrder } from "./parts.ts";

const stamp = () =>
  createBolt(["id", "time"], () => (tuple, collector) => {
    collector.emit(tuple, [readOrder(tuple).id, Date.now()]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("stamp", stamp(), 2).shuffleGrouping("orders");
  builder.setBolt("insert", new SqliteInsertBolt(`sqlite:${ordersFile}.db`)).shuffleGrouping("stamp");
});
