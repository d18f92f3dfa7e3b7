/** Has one tuple in flight at a time, and a last bolt behind a global grouping. */
// check: holds at-least-once
import { defineTopology, OrderSpout, orders, print } from "./parts.ts";

export default defineTopology(
  (builder) => {
    builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 40).values() }));
    builder.setBolt("print", print(), 2).globalGrouping("orders");
  },
  { "topology.max.spout.pending": 1 },
);
