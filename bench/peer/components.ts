/** The spouts and bolts of the measured topologies. java/components.java is the equivalent for Apache Storm. */
import {
  BaseBasicBolt,
  BaseRichBolt,
  BaseRichSpout,
  BaseStatefulBolt,
  type BasicOutputCollector,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  ShellBolt,
  type SpoutOutputCollector,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { onRequest, writeCounts, writeEmitted } from "./count-files.ts";
import { Meter } from "./meter.ts";
import type { TopologyOptions } from "./options.ts";
import { createRows, type Rows } from "./rows.ts";

/**
 * Reading the clock costs time, so only one tuple in this many is timed at full speed.
 * The number is prime, so that every stream is measured.
 */
const measuredOneIn = 17;
const lateMsMax = 100;
const computeSteps = 500_000;
const mixedFields = ["number", "fraction", "flag", "text", "list"] as const;

export class RowSpout extends BaseRichSpout {
  protected collector!: SpoutOutputCollector;
  private readonly options: TopologyOptions;
  private rows!: Rows;
  private meter!: Meter;
  private emitted = 0;
  private startMs = 0;
  private isStopped = false;

  constructor(options: TopologyOptions) {
    super();
    this.options = options;
  }

  override open(_conf: unknown, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.rows = createRows(this.options.shape);
    this.meter = new Meter(this.options.folder, `spout-${context.thisTaskId}`);
    this.startMs = performance.now();
    onRequest(this.options.folder, "stop", () => {
      this.isStopped = true;
      writeEmitted(this.options.folder, context.thisTaskId, [{ first: 0, count: this.emitted }]);
    });
  }

  override nextTuple(): void {
    const { acked, rate } = this.options;
    if (this.isStopped || (rate > 0 && !this.isDue(rate))) return;
    const index = this.emitted++;
    if (!acked) this.send(index, this.rows(index), undefined);
    else this.send(index, this.rows(index), rate > 0 || index % measuredOneIn === 0 ? performance.now() : 0);
  }

  override ack(messageId: unknown): void {
    this.meter.recordAck(messageId as number);
  }

  /** Returns whether the next tuple is due. After the process was suspended, the spout does not catch up. */
  private isDue(rate: number): boolean {
    const dueMs = this.startMs + (this.emitted / rate) * 1000;
    const lateMs = performance.now() - dueMs;
    if (lateMs > lateMsMax) this.startMs += lateMs;
    return lateMs >= 0;
  }

  override close(): void {
    this.meter.close();
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(this.options.shape === "mixed" ? ["row", ...mixedFields] : ["row"]);
  }

  protected send(_index: number, values: unknown[], messageId: number | undefined): void {
    this.collector.emit(values, messageId);
  }
}

/** Emits to its streams in round-robin order. */
export class StreamsSpout extends RowSpout {
  static readonly streams: readonly string[] = Array.from({ length: 100 }, (_, index) => `stream-${index}`);

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    for (const stream of StreamsSpout.streams) declarer.declareStream(stream, ["row"]);
  }

  protected override send(index: number, values: unknown[], messageId: number | undefined): void {
    this.collector.emit(StreamsSpout.streams[index % StreamsSpout.streams.length]!, values, messageId);
  }
}

abstract class PlainBolt extends BaseRichBolt {
  protected collector!: OutputCollector;

  override prepare(_conf: unknown, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }
}

export class SplitBolt extends PlainBolt {
  override execute(tuple: Tuple): void | Promise<void> {
    for (const word of tuple.getString(0).split(" ")) this.collector.emit(tuple, [word]);
    this.collector.ack(tuple);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["word"]);
  }
}

/** Emits each word with the other five fields. */
export class MixedSplitBolt extends PlainBolt {
  override execute(tuple: Tuple): void {
    const [sentence, ...others] = tuple.getValues() as [string, ...unknown[]];
    for (const word of sentence.split(" ")) this.collector.emit(tuple, [word, ...others]);
    this.collector.ack(tuple);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["word", ...mixedFields]);
  }
}

export class AsyncSplitBolt extends SplitBolt {
  override async execute(tuple: Tuple): Promise<void> {
    await Promise.resolve();
    await super.execute(tuple);
  }
}

export class ProcessSplitBolt extends ShellBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

export class PassBolt extends PlainBolt {
  override execute(tuple: Tuple): void {
    this.collector.emit(tuple, [tuple.getValue(0)]);
    this.collector.ack(tuple);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["row"]);
  }
}

/** Iterates a random number generator. Each step depends on the previous one, so none can be optimized away. */
export class ComputeBolt extends PassBolt {
  override execute(tuple: Tuple): void {
    let state = tuple.getString(0).length;
    for (let step = 0; step < computeSteps; step++) {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
    }
    this.collector.emit(tuple, [state]);
    this.collector.ack(tuple);
  }
}

/** The last bolt of a topology. The meter counts the tuples that arrive. */
export class SinkBolt extends PlainBolt {
  protected readonly folder: string;
  private meter!: Meter;

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override prepare(conf: unknown, context: TopologyContext, collector: OutputCollector): void {
    super.prepare(conf, context, collector);
    this.meter = new Meter(this.folder, `sink-${context.thisTaskId}`);
  }

  override execute(tuple: Tuple): void | Promise<void> {
    this.collector.ack(tuple);
    this.meter.recordTuples();
  }

  override cleanup(): void {
    this.meter.close();
  }
}

export class CountBolt extends SinkBolt {
  private readonly counts = new Map<string, number>();

  override prepare(conf: unknown, context: TopologyContext, collector: OutputCollector): void {
    super.prepare(conf, context, collector);
    onRequest(this.folder, "report", () => writeCounts(this.folder, context.thisTaskId, this.counts));
  }

  override execute(tuple: Tuple): void | Promise<void> {
    const word = tuple.getString(0);
    this.counts.set(word, (this.counts.get(word) ?? 0) + 1);
    return super.execute(tuple);
  }
}

export class AsyncCountBolt extends CountBolt {
  override async execute(tuple: Tuple): Promise<void> {
    await Promise.resolve();
    await super.execute(tuple);
  }
}

export class StatefulCountBolt extends BaseStatefulBolt<KeyValueState<string, number>> {
  private readonly folder: string;
  private collector!: OutputCollector;
  private counts!: KeyValueState<string, number>;

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override prepare(_conf: unknown, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    onRequest(this.folder, "report", () => writeCounts(this.folder, context.thisTaskId, this.counts));
  }

  override initState(counts: KeyValueState<string, number>): void {
    this.counts = counts;
  }

  override execute(tuple: Tuple): void {
    const word = tuple.getString(0);
    this.counts.put(word, this.counts.get(word, 0) + 1);
    this.collector.ack(tuple);
  }
}

/** Gets a DRPC request's id and its arguments. */
export class ExclaimBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emit([tuple.getValue(0), `${tuple.getString(1)}!`]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["id", "result"]);
  }
}
