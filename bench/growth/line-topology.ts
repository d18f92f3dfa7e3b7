/** Sends tracked numbers through a line of bolts. The arguments set the number of components, executors and tasks. */
import { parseArgs } from "node:util";
import {
  BaseBasicBolt,
  BaseRichSpout,
  type BasicOutputCollector,
  Config,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

class NumberSpout extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private number = 0;

  override open(_conf: unknown, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    this.number++;
    this.collector.emit([this.number], this.number);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["number"]);
  }
}

class PassBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emit([tuple.getValue(0)]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["number"]);
  }
}

/** Builds the topology. The options `executors` and `tasks` apply to each bolt. */
export default function line(args: readonly string[]): TopologyDefinition {
  const one = { type: "string", default: "1" } as const;
  const { values } = parseArgs({
    args: [...args],
    options: { spouts: one, components: one, executors: one, tasks: one },
  });
  const conf = new Config();
  conf.setMaxSpoutPending(1000);
  const builder = new TopologyBuilder();
  let last = "numbers";
  builder.setSpout(last, () => new NumberSpout(), Number(values.spouts));
  for (let number = 1; number <= Number(values.components); number++) {
    const id = `pass-${number}`;
    builder
      .setBolt(id, () => new PassBolt(), Number(values.executors))
      .setNumTasks(Number(values.tasks))
      .shuffleGrouping(last);
    last = id;
  }
  return { name: "bench-line", conf, topology: builder.createTopology() };
}
