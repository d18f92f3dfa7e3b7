/** Keeps totals in a changelog, and adds a replayed order again. */
// check: holds at-least-once
import { defineTopology, OrderSpout, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology(
  (builder) => {
    builder.setSpout("orders", new OrderSpout(), 2);
    builder.setBolt("totals", new UniqueTotals({ remembersIds: false }), 2).fieldsGrouping("orders", ["customer"]);
  },
  { ...withCheckpoints, "storm-lab.state.changelog": true },
);
