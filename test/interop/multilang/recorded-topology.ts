/**
 * The recorded word count of test/kit, whose sentences are split by other people's programs in turn,
 * one for each adapter.
 */
import { mkdirSync } from "node:fs";
import { parseArgs } from "node:util";
import {
  BaseRichBolt,
  type Conf,
  Config,
  type OutputCollector,
  type OutputFieldsDeclarer,
  ShellBolt,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";
import { RecordingCountBolt, RecordingSpout } from "../../kit/recorded-word-count/topology.ts";

/** Sentence n goes to splitter n mod their number. */
class RouteBolt extends BaseRichBolt {
  private readonly splitters: readonly string[];
  private collector!: OutputCollector;

  constructor(splitters: readonly string[]) {
    super();
    this.splitters = splitters;
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(tuple: Tuple): void {
    const splitter = this.splitters[tuple.getNumber(1) % this.splitters.length] as string;
    this.collector.emit(splitter, tuple, tuple.getValues());
    this.collector.ack(tuple);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    for (const splitter of this.splitters) declarer.declareStream(splitter, ["sentence", "index", "attempt"]);
  }
}

class ForeignSplitBolt extends ShellBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word", "index", "attempt", "position"]);
  }
}

export default function recordedWords(args: readonly string[]): TopologyDefinition {
  const text = { folder: { type: "string" }, sentences: { type: "string" }, rate: { type: "string" } } as const;
  const { values } = parseArgs({ args: [...args], options: { ...text, streamparse: { type: "string" } } });
  const { folder = "", streamparse = "" } = values;
  mkdirSync(folder, { recursive: true });
  const commands: Readonly<Record<string, readonly [string, string]>> = {
    python: ["python3", "recorded_split.py"],
    ruby: ["ruby", "recorded_split.rb"],
    javascript: ["node", "recorded_split.js"],
    pystorm: [streamparse, "recorded_pystorm.Split"],
  };
  const builder = new TopologyBuilder();
  const spout = { folder, sentences: Number(values.sentences), perSecond: Number(values.rate) };
  builder.setSpout("spout", () => new RecordingSpout(spout), 2);
  builder.setBolt("route", () => new RouteBolt(Object.keys(commands))).shuffleGrouping("spout");
  const count = builder.setBolt("count", () => new RecordingCountBolt(folder), 2);
  for (const [splitter, command] of Object.entries(commands)) {
    builder.setBolt(splitter, () => new ForeignSplitBolt(...command)).shuffleGrouping("route", splitter);
    count.fieldsGrouping(splitter, ["word"]);
  }
  const conf = new Config();
  conf.setNumWorkers(2);
  conf.setMaxSpoutPending(200);
  conf.setMessageTimeoutSecs(5);
  return { name: "recorded-words", conf, topology: builder.createTopology() };
}
