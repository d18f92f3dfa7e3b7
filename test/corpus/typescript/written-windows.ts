/** A timer closes each window, and the bolt appends its orders to a file. */
// check: holds at-least-once
import { appendFileSync } from "node:fs";
import { BaseWindowedBolt, Duration, type TupleWindow } from "storm-lab";
import { defineTopology, OrderSpout } from "./parts.ts";

class Append extends BaseWindowedBolt {
  execute(window: TupleWindow): void {
    for (const tuple of window.get()) appendFileSync("windows.log", `${tuple.getValues().join()}\n`);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("append", new Append().withTumblingWindow(Duration.seconds(1))).shuffleGrouping("orders");
});
