/** The TypeScript bolt that mixed.java uses. The spout never runs, and exists only because a topology must have one. */
import {
  BaseBasicBolt,
  BaseRichSpout,
  type BasicOutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type Tuple,
} from "storm-lab";

class Silent extends BaseRichSpout {
  override open(): void {}
  override nextTuple(): void {}
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

class Shout extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emit([tuple.getStringByField("word").toUpperCase()]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

export default function shout() {
  const builder = new TopologyBuilder();
  builder.setSpout("silent", new Silent());
  builder.setBolt("shout", new Shout()).shuffleGrouping("silent");
  return { name: "shout", topology: builder.createTopology() };
}
