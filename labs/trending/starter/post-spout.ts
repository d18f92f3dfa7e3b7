/** The source of the posts. 帖子的数据源。 */
import { readFileSync } from "node:fs";
import {
  BaseRichSpout,
  type Conf,
  decodeText,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
} from "storm-lab";

/**
 * Emits the posts of a file. A post that fails is emitted again, with its old time.
 * 发出文件里的帖子。失败的帖子会带着原来的时间重发。
 */
export class PostSpout extends BaseRichSpout {
  private readonly file: string;
  private collector!: SpoutOutputCollector;
  private lines: readonly string[] = [];
  private next = 0;
  private readonly waiting: number[] = [];

  constructor(file: string) {
    super();
    this.file = file;
  }
  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.lines = decodeText(readFileSync(this.file), this.file).trimEnd().split(/\r?\n/);
  }
  override nextTuple(): void {
    const index = this.next < this.lines.length ? this.next++ : this.waiting.shift();
    if (index === undefined) {
      this.collector.exhausted();
      return;
    }
    const [id, time, tag] = (this.lines[index] ?? "").split(",");
    this.collector.emit([id, Number(time), tag], index);
  }
  override fail(index: number): void {
    this.waiting.push(index);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "time", "tag"]);
  }
}
