/** Sends each tuple to all tasks of its last bolt. */
// check: holds at-least-once
import { defineTopology, OrderSpout, print } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("print", print(), 3).allGrouping("orders");
});
