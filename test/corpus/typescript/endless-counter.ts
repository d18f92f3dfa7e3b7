/** The spout never ends. */
// check: holds at-least-once
import { defineTopology, OrderSpout, print } from "./parts.ts";

function* count() {
  for (let id = 1; ; id++) yield [`${id}`, "ada", "tea", id % 7];
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: count }));
  builder.setBolt("print", print(), 2).shuffleGrouping("orders");
});
