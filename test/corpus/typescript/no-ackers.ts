/** The conf turns the ackers off. */
// check: fails no-message-id in orders
import { defineTopology, OrderSpout, print } from "./parts.ts";

export default defineTopology(
  (builder) => {
    builder.setSpout("orders", new OrderSpout(), 2);
    builder.setBolt("print", print(), 2).shuffleGrouping("orders");
  },
  { "topology.acker.executors": 0 },
);
