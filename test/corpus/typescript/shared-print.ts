/**
 * The last bolt prints what another bolt has put into a variable of the module.
 * The tuples are right, and only its lines are wrong.
 */
// check: fails shared-variable in print
import { createBolt, defineTopology, OrderSpout, readOrder } from "./parts.ts";

const known = new Set<string>();

const register = () =>
  createBolt(["id"], () => (tuple, collector) => {
    const { id } = readOrder(tuple);
    known.add(id);
    collector.emit(tuple, [id]);
    collector.ack(tuple);
  });

const print = () =>
  createBolt([], () => (tuple, collector) => {
    const id = tuple.getString(0);
    process.stdout.write(`${id} is ${known.has(id) ? "registered" : "unknown"}\n`);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("register", register()).shuffleGrouping("orders");
  builder.setBolt("print", print(), 1).shuffleGrouping("register");
});
