/** A project of two files for the tests of `storm-lab dev`. */

/**
 * The spout emits the text of `text.mjs` once. The bolt keeps a count in SQLite, and prints each count with the text.
 */
export function writeTopology(name: string, database: string): string {
  return `import { BaseRichSpout, BaseStatefulBolt, TopologyBuilder } from "storm-lab";
import { text } from "./text.mjs";

class Once extends BaseRichSpout {
  open(_conf, _context, collector) { this.collector = collector; }
  nextTuple() {
    if (this.isDone) return this.collector.exhausted();
    this.isDone = true;
    this.collector.emit([text], 1);
  }
  ack() { console.log("acked " + text); }
  declareOutputFields(declarer) { return declarer.declare(["text"]); }
}
class Count extends BaseStatefulBolt {
  prepare(_conf, _context, collector) { this.collector = collector; }
  initState(state) { this.state = state; }
  execute(tuple) {
    this.state.put("count", (this.state.get("count") ?? 0) + 1);
    console.log(tuple.getString(0) + " " + this.state.get("count"));
    this.collector.ack(tuple);
  }
  declareOutputFields() {}
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("once", new Once());
  builder.setBolt("count", new Count()).shuffleGrouping("once");
  const conf = {
    "topology.state.provider": "sqlite",
    "topology.state.provider.config": ${JSON.stringify(`sqlite:${database}`)},
    "topology.state.checkpoint.interval.ms": 100,
  };
  return { name: "${name}", conf, topology: builder.createTopology() };
};
`;
}

export function writeText(text: string): string {
  return `export const text = "${text}";\n`;
}
