// Emits the lines that it was given. Most programs of the book use it.
// 发出交给它的各行文字。书中的大多数程序都用到它。
import {
  BaseRichSpout,
  type Conf,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
} from "storm-lab";

export class LineSpout extends BaseRichSpout {
  waiting: string[];
  next = 0;
  collector!: SpoutOutputCollector;

  constructor(...lines: string[]) {
    super();
    this.waiting = lines;
  }
  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector) {
    this.collector = collector;
  }
  override nextTuple() {
    if (this.next < this.waiting.length) this.collector.emit([this.waiting[this.next++]]);
    // This lets a local run end.
    // 这让本地运行可以结束。
    else this.collector.exhausted();
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    declarer.declare(["line"]);
  }
}
