/** Emits the lines of a text file, one for each call. */
import { createReadStream } from "node:fs";
import { createInterface } from "node:readline";
import { pipeline, Readable } from "node:stream";
import { createBrotliDecompress } from "node:zlib";
import {
  BaseRichSpout,
  type Conf,
  convertToUtf8,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
  Values,
} from "storm-lab";

export class ReadFileSpout extends BaseRichSpout {
  private readonly path: string;
  private collector!: SpoutOutputCollector;
  private lines!: AsyncIterator<string>;

  constructor(path: string) {
    super();
    this.path = path;
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    const file = createReadStream(this.path);
    // The text that comes with the lab is compressed.
    const bytes = this.path.endsWith(".br") ? pipeline(file, createBrotliDecompress(), () => {}) : file;
    const input = Readable.from(convertToUtf8(bytes, this.path));
    this.lines = createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })[Symbol.asyncIterator]();
  }

  override async nextTuple(): Promise<void> {
    const { done, value: line } = await this.lines.next();
    // Storm calls this method for ever. A local run ends when its spouts say that they have nothing left.
    if (done === true) this.collector.exhausted();
    else this.collector.emit(new Values(line));
  }

  /** Storm calls `ack` or `fail` for each tuple with a message id. 每个带消息 id 的 tuple 都会触发 ack 或 fail。 */
  override ack(id: unknown): void {
    // Keep both prints: the lab's checks read them. 请保留这两处打印：实验的检查要读它们。
    console.log("acked:", id);
  }

  override fail(id: unknown): void {
    console.log("failed:", id);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line"]);
  }
}
