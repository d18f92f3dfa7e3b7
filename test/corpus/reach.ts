/**
 * A DRPC function: how many different people follow those who have posted a page.
 * With the argument `shuffle` it counts some twice.
 */
import {
  BaseBasicBolt,
  BaseBatchBolt,
  type BasicOutputCollector,
  type BatchOutputCollector,
  type Conf,
  LinearDRPCTopologyBuilder,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "storm-lab";

const followers: Readonly<Record<string, readonly string[]>> = { a: ["x", "x", "y", "y", "x", "z"], b: ["x"] };

class Followers extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "follower"]);
  }

  execute(tuple: Tuple, collector: BasicOutputCollector): void {
    for (const follower of followers[tuple.getString(1)] ?? []) collector.emit([tuple.getValue(0), follower]);
  }
}

/** Counts the different names of a request, and adds up its numbers. */
class Count extends BaseBatchBolt {
  private names!: Set<unknown>;
  private sum = 0;
  private emit!: (count: number) => void;

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "count"]);
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: BatchOutputCollector, id: unknown): void {
    this.names = new Set();
    this.emit = (count) => void collector.emit([id, count]);
  }

  override execute(tuple: Tuple): void {
    const value = tuple.getValue(1);
    if (typeof value === "number") this.sum += value;
    else this.names.add(value);
  }

  override finishBatch(): void {
    this.emit(this.sum + this.names.size);
  }
}

export default ([grouping]: readonly string[]) => {
  const builder = new LinearDRPCTopologyBuilder("reach");
  builder.addBolt(new Followers());
  const distinct = builder.addBolt(new Count(), 3);
  if (grouping === "shuffle") distinct.shuffleGrouping();
  else distinct.fieldsGrouping(["id", "follower"]);
  builder.addBolt(new Count()).fieldsGrouping(["id"]);
  return { name: "reach", topology: builder.createRemoteTopology() };
};
