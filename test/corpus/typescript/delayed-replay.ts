/** The spout waits three seconds before it emits a failed order again. */
// check: holds at-least-once
import { defineTopology, OrderSpout, print } from "./parts.ts";

class BackoffSpout extends OrderSpout {
  override fail(id: unknown): void {
    setTimeout(() => super.fail(id), 3000);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new BackoffSpout(), 2);
  builder.setBolt("print", print(), 2).shuffleGrouping("orders");
});
