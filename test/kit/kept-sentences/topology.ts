/**
 * Collects the sentences of the recorded word count in windows, and counts how often each sentence arrives. The counts
 * survive worker restarts.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import {
  BaseStatefulBolt,
  BaseWindowedBolt,
  type Conf,
  Config,
  Duration,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
  type TupleWindow,
} from "storm-lab";
import { RecordingSpout } from "../recorded-word-count/topology.ts";

class Gather extends BaseWindowedBolt {
  private collector!: OutputCollector;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(window: TupleWindow): void {
    this.collector.emit([window.get().map((tuple) => tuple.getNumberByField("index"))]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["indexes"]);
  }
}

type Times = KeyValueState<number, number>;

class Keep extends BaseStatefulBolt<Times> {
  private collector!: OutputCollector;
  private times!: Times;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override initState(times: Times): void {
    this.times = times;
  }

  override execute(tuple: Tuple): void {
    for (const index of tuple.getValue(0) as number[]) this.times.put(index, this.times.get(index, 0) + 1);
    this.collector.ack(tuple);
  }
}

export default function keptSentences(args: readonly string[]): TopologyDefinition {
  const { values } = parseArgs({
    args: [...args],
    options: { folder: { type: "string" }, sentences: { type: "string" }, rate: { type: "string" } },
  });
  const { folder } = values;
  if (folder === undefined) throw new Error("--folder FOLDER: where the records and the state are kept");
  mkdirSync(folder, { recursive: true });
  const text = { folder, sentences: Number(values.sentences), perSecond: Number(values.rate) };
  const builder = new TopologyBuilder();
  const sentences = builder.setSpout("spout", () => new RecordingSpout(text), 2);
  const createGatherBolt = () => new Gather().withTumblingWindow(Duration.of(300));
  const gathered = builder.setBolt("gather", createGatherBolt, 2).shuffleGrouping(sentences);
  builder.setBolt("keep", () => new Keep(), 2).shuffleGrouping(gathered);
  const conf = new Config();
  conf.setNumWorkers(2);
  conf.setMaxSpoutPending(1000);
  conf.setMessageTimeoutSecs(5);
  conf.put(Config.TOPOLOGY_STATE_CHECKPOINT_INTERVAL, 300);
  conf.put(Config.TOPOLOGY_STATE_PROVIDER, "sqlite");
  conf.put(Config.TOPOLOGY_STATE_PROVIDER_CONFIG, `sqlite:${join(folder, "state.db")}`);
  return { name: "kept-sentences", conf, topology: builder.createTopology() };
}
