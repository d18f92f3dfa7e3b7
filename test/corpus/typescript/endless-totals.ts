/**
 * Adds a replayed order again. The spout never ends and is never killed, so only a kill between a checkpoint and
 * its acks shows that.
 */
// check: holds at-least-once
import { defineTopology, OrderSpout, UniqueTotals, withCheckpoints } from "./parts.ts";

function* source() {
  for (let id = 1; ; id++) yield [`${id}`, "ada", "tea", 1 + (id % 7)];
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source }));
  builder.setBolt("totals", new UniqueTotals({ remembersIds: false })).globalGrouping("orders");
}, withCheckpoints);
