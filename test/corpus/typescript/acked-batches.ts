/** Acks each tuple on arrival, although the bolt emits its batch only at the next tick. */
// check: fails early-ack in batch, unanchored-emit in batch
import type { Tuple } from "storm-lab";
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const batch = () =>
  createBolt(["id"], () => {
    const held: Tuple[] = [];
    return (tuple, collector) => {
      if (tuple.getSourceStreamId() !== "__tick") {
        held.push(tuple);
        collector.ack(tuple);
        return;
      }
      for (const each of held.splice(0)) {
        collector.emit([readOrder(each).id]);
      }
    };
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("batch", batch(), 2).shuffleGrouping("orders").addConfiguration("topology.tick.tuple.freq.secs", 2);
  builder.setBolt("print", print(), 2).shuffleGrouping("batch");
});
