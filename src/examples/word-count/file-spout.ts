/**
 * Emits the lines of a file, each once, however many tasks read it: every task reads the whole file and takes every
 * n-th line. Lines are tracked: the line number is the message id, and a line that fails is emitted again.
 */
import { createReadStream } from "node:fs";
import { type Duplex, pipeline, type Readable } from "node:stream";
import { createBrotliDecompress, createGunzip } from "node:zlib";
import {
  BaseRichSpout,
  type Conf,
  convertToUtf8,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  StormLabError,
  type TopologyContext,
} from "storm-lab";
import { unreadable } from "./input-file.ts";
import { LineReader } from "./line-reader.ts";

const chunkBytes = 256 * 1024;

export class FileSpout extends BaseRichSpout {
  private readonly path: string;
  private collector!: SpoutOutputCollector;
  private lines!: LineReader;
  private stream: Readable | undefined;
  private chunks: AsyncIterator<Buffer> | undefined;
  private ended = false;
  /** Emitted lines that are neither acked nor failed, at most `topology.max.spout.pending`. */
  private readonly pending = new Map<number, string>();
  /** Failed lines that are emitted again. */
  private readonly failed: number[] = [];

  /** A file whose name ends in .gz or .br is unpacked while it is read. */
  constructor(path: string) {
    super();
    this.path = path;
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    const { length } = context.getComponentTasks(context.thisComponentId);
    this.lines = new LineReader(context.thisTaskIndex, length);
  }

  /** Returns a promise only when it must wait for the disk: one chunk has thousands of lines. */
  override nextTuple(): void | Promise<void> {
    const again = this.failed.pop();
    if (again !== undefined) return this.emit(again, this.pending.get(again));
    const line = this.lines.next();
    if (line === undefined) return this.ended ? this.collector.exhausted() : this.read();
    this.pending.set(this.lines.lineNumber, line);
    this.emit(this.lines.lineNumber, line);
  }

  override ack(lineNumber: number): void {
    this.pending.delete(lineNumber);
  }

  override fail(lineNumber: number): void {
    this.failed.push(lineNumber);
  }

  override close(): void {
    this.stream?.destroy();
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line"]);
  }

  private emit(lineNumber: number, line: string | undefined): void {
    this.collector.emit([line], lineNumber);
  }

  private async read(): Promise<void> {
    try {
      // The file is opened here, not in `open`, because only now does a reader await the stream and see its errors.
      this.stream ??= readUnpacked(this.path);
      this.chunks ??= convertToUtf8(this.stream, this.path);
      const { done, value } = await this.chunks.next();
      if (done !== true) this.lines.add(value);
      this.ended = done === true;
    } catch (error) {
      throw error instanceof StormLabError ? error : unreadable(this.path, error);
    }
  }
}

function readUnpacked(path: string): Readable {
  const packed = createReadStream(path, { highWaterMark: chunkBytes });
  if (path.endsWith(".br")) return unpackedBy(packed, createBrotliDecompress({ chunkSize: chunkBytes }));
  if (path.endsWith(".gz")) return unpackedBy(packed, createGunzip({ chunkSize: chunkBytes }));
  return packed;
}

/** `pipeline` forwards file errors to the reader of the decompressed stream. */
function unpackedBy(packed: Readable, unpack: Duplex): Readable {
  pipeline(packed, unpack, () => {});
  return unpack;
}
