/** Keeps totals in a saved state, and adds a replayed order again. */
// check: fails replay-counted in totals
import { defineTopology, OrderSpout, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("totals", new UniqueTotals({ remembersIds: false }), 3).fieldsGrouping("orders", ["customer"]);
}, withCheckpoints);
