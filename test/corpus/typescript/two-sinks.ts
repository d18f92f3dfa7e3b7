/** Two last bolts read the same stream, so a loss at one replays the order for both. */
// check: holds at-least-once
import { defineTopology, OrderSpout, print, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("print", print(), 2).shuffleGrouping("orders");
  builder.setBolt("totals", new UniqueTotals(), 2).fieldsGrouping("orders", ["customer"]);
}, withCheckpoints);
