/** Adds up the amounts of each user at each tick, and then overall. */
import type { Tuple } from "storm-lab";
import { defineTask, Stateless, Totals } from "./parts.ts";

class Batch extends Stateless {
  protected override readonly fields = ["key", "amount"];
  private readonly held: Tuple[] = [];

  execute(tuple: Tuple): void {
    if (tuple.getSourceStreamId() !== "__tick") {
      this.held.push(tuple);
      return;
    }
    for (const [user, tuples] of Map.groupBy(this.held, (each) => each.getString(1)))
      this.collector.emit(tuples, [user, tuples.reduce((sum, each) => sum + each.getNumber(3), 0)]);
    for (const each of this.held.splice(0)) this.collector.ack(each);
  }
}

export default defineTask((builder) => {
  builder.setBolt("batch", new Batch(), 2).shuffleGrouping("rows").addConfiguration("topology.tick.tuple.freq.secs", 2);
  builder.setBolt("totals", new Totals(), 2).fieldsGrouping("batch", ["key"]);
});
