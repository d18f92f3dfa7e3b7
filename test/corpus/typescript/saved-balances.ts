/** Has negative amounts, so a replay makes a total smaller. */
// check: holds at-least-once
import { defineTopology, OrderSpout, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder
    .setBolt("totals", new UniqueTotals({ remembersIds: false, offset: -60 }), 2)
    .fieldsGrouping("orders", ["customer"]);
}, withCheckpoints);
