// Chapter 3: a line is replayed until all its words are processed.
// 第 3 章：一行文字会被重发，直到它的单词全部处理完。
import {
  BaseRichBolt,
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { FailOnceBolt } from "./fail-once-bolt.ts";
import { LineSpout } from "./line-spout.ts";

class ReplaySpout extends LineSpout {
  override nextTuple() {
    if (this.next === this.waiting.length) return this.collector.exhausted();
    const line = this.waiting[this.next++];
    // The second argument is the message id. Here it is the line itself.
    // 第二个参数是消息 id，这里就用这一行本身。
    this.collector.emit([line], line);
  }
  override ack(id: string) {
    console.log(`ack: ${id}`);
  }
  override fail(id: string) {
    console.log(`fail: ${id}`);
    this.waiting.push(id);
  }
}

class SplitBolt extends BaseRichBolt {
  collector!: OutputCollector;
  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector) {
    this.collector = collector;
  }
  override execute(input: Tuple) {
    // The first argument anchors the word to its line.
    // 第一个参数把单词锚定到它所在的行。
    for (const word of input.getString(0).split(" ")) this.collector.emit(input, [word]);
    this.collector.ack(input);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    declarer.declare(["word"]);
  }
}

export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new ReplaySpout("the dog"));
  builder.setBolt("split", new SplitBolt()).shuffleGrouping("lines");
  builder.setBolt("print", new FailOnceBolt()).shuffleGrouping("split");
  return { name: "reliable", topology: builder.createTopology() };
};
