/** Groups by product, but adds up by customer. */
// check: fails key-split in totals
import { defineTopology, OrderSpout, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("totals", new UniqueTotals({ remembersIds: false }), 2).fieldsGrouping("orders", ["product"]);
}, withCheckpoints);
