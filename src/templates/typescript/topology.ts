/**
 * Counts the words of a text. The first argument is a file that each supervisor's machine has.
 * Without it, the lines below are counted.
 */
import { readFileSync } from "node:fs";
import {
  BaseBasicBolt,
  BaseRichSpout,
  type BasicOutputCollector,
  type Conf,
  decodeText,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

const sample = [
  "the cow jumped over the moon",
  "an apple a day keeps the doctor away",
  "snow white and the seven dwarfs",
];

/** Windows may save a text in GBK or UTF-16, and ends its lines with CR LF. */
function readLines(file: string): string[] {
  return decodeText(readFileSync(file), file).trimEnd().split(/\r?\n/);
}

/** Emits the lines of a text. A line that fails is emitted again. */
class ReadFileSpout extends BaseRichSpout {
  private readonly file: string | undefined;
  private collector!: SpoutOutputCollector;
  private lines: readonly string[] = [];
  private next = 0;
  private readonly failed: number[] = [];

  constructor(file?: string) {
    super();
    this.file = file;
  }
  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.lines = this.file === undefined ? sample : readLines(this.file);
  }
  override nextTuple(): void {
    const id = this.next < this.lines.length ? this.next++ : this.failed.shift();
    // Storm calls this method for ever. A local run ends when its spouts say that they have nothing left.
    if (id === undefined) this.collector.exhausted();
    else this.collector.emit([this.lines[id]], id);
  }
  override fail(id: number): void {
    this.failed.push(id);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line"]);
  }
}

/** Splits each line into words. A BaseBasicBolt anchors what it emits, and acks its input. */
class SplitBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    for (const word of tuple.getString(0).split(" ")) collector.emit([word, 1]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word", "num"]);
  }
}

/** Counts words and publishes the counts. It also prints and emits each new count. */
class WordCountBolt extends BaseBasicBolt {
  private readonly counts = new Map<string, number>();

  override prepare(_conf: Conf, context: TopologyContext): void {
    // storm-lab reads the map whenever it shows the result, and merges the maps of all tasks.
    context.publish("counts", this.counts);
  }
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    const word = tuple.getString(0);
    const count = (this.counts.get(word) ?? 0) + tuple.getNumber(1);
    this.counts.set(word, count);
    console.log(word, count);
    collector.emit([word, count]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word", "count"]);
  }
}

export default ([file]: readonly string[]): TopologyDefinition => {
  const builder = new TopologyBuilder();
  builder.setSpout("readfilesspout", new ReadFileSpout(file));
  builder.setBolt("splitbolt", new SplitBolt(), 4).shuffleGrouping("readfilesspout");
  // Equal words go to the same task, so that each word has one count.
  builder.setBolt("wordcountbolt", new WordCountBolt(), 2).fieldsGrouping("splitbolt", ["word"]);
  return { name: "word-count", topology: builder.createTopology() };
};
