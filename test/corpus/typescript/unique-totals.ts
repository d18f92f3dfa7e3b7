/** Keeps totals and the ids that they hold in one saved state. */
// check: holds exactly-once
import { defineTopology, OrderSpout, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("totals", new UniqueTotals(), 2).fieldsGrouping("orders", ["customer"]);
}, withCheckpoints);
