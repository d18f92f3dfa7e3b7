/** Holds orders until a tick, and then passes on only the large ones. The others correctly anchor no tuple. */
// check: holds at-least-once
import type { Tuple } from "storm-lab";
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const batch = () =>
  createBolt(["id"], () => {
    const held: Tuple[] = [];
    return (tuple, collector) => {
      if (tuple.getSourceStreamId() !== "__tick") return void held.push(tuple);
      for (const each of held.splice(0)) {
        if (readOrder(each).amount > 30) collector.emit(each, [readOrder(each).id]);
        collector.ack(each);
      }
    };
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("batch", batch()).shuffleGrouping("orders").addConfiguration("topology.tick.tuple.freq.secs", 2);
  builder.setBolt("print", print()).shuffleGrouping("batch");
});
