/**
 * Counts the words of a growing file into a SQLite state.
 * Each checkpoint also writes a task's counts to `totals-INDEX` for the test.
 */
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  BaseBasicBolt,
  BaseStatefulBolt,
  type BasicOutputCollector,
  type Conf,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

class SplitBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

class CountBolt extends BaseStatefulBolt<KeyValueState<string, number>> {
  private readonly folder: string;
  private file = "";
  private collector!: OutputCollector;
  private counts: KeyValueState<string, number> | null = null;

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.file = join(this.folder, `totals-${context.thisTaskIndex}`);
    this.collector = collector;
  }

  override initState(counts: KeyValueState<string, number>): void {
    this.counts = counts;
  }

  override execute(tuple: Tuple): void {
    const word = tuple.getString(0);
    this.counts?.put(word, this.counts.get(word, 0) + 1);
    this.collector.ack(tuple);
  }

  override preCommit(): void {
    if (this.counts === null) return;
    writeFileSync(`${this.file}.new`, JSON.stringify([...this.counts]));
    renameSync(`${this.file}.new`, this.file);
  }
}

/** Arguments: the file to read, and the folder for the totals. */
export default function statefulWordCount([input = "", folder = ""]: readonly string[]): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", () => new FileSpout(input));
  builder.setBolt("split", () => new SplitBolt(), 2).shuffleGrouping("lines");
  builder.setBolt("count", () => new CountBolt(folder), 2).fieldsGrouping("split", ["word"]);
  const conf = { "topology.workers": 2, "topology.message.timeout.secs": 5, "topology.state.provider": "sqlite" };
  return { name: "stateful", conf, topology: builder.createTopology() };
}
