/**
 * The acker finds out when a spout's tuple has been fully processed. It is an ordinary bolt.
 *
 * The spout gives each tracked tuple a random root id, and each delivery of a tuple a random edge id.
 * The acker keeps one number for each root: the XOR of all edge ids that it has received. Each edge arrives twice,
 * once when its tuple is created and once when it is acked. So the number is 0 when every tuple of the tree was acked.
 *
 * - On init, the spout sends the root id, the XOR of the edges of its first tuples, and its own task id.
 *   An ack may arrive before the init.
 * - On ack, a bolt sends the XOR of the acked tuple's edge and the edges of all tuples that it has anchored to it.
 *   When the number becomes 0, the acker tells the spout that the tree is complete, and forgets the root.
 * - On fail, the acker tells the spout at once, or as soon as the init has come, and forgets the root.
 * - On tick, the acker forgets the roots of its oldest bucket.
 *   The spout has its own clock, and fails these tuples itself.
 *
 * A bolt may also ask for more time for a root. The acker then moves it to the newest bucket, and tells the spout.
 * Source: Storm, "Guaranteeing message processing" and its acker (three buckets, rotated by a tick).
 */
import { RotatingMap } from "../../platform/base/index.ts";
import {
  BaseRichBolt,
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "../topology/index.ts";
import { formatId } from "./edge-ids.ts";
import { ackAck, ackFail, ackInit, ackResetTimeout, tickStream } from "./plan.ts";

interface Entry {
  xorHi: number;
  xorLo: number;
  /** The spout's task id, or 0 if the init has not arrived yet, because an ack can overtake it. */
  spoutTask: number;
  failed: boolean;
  readonly startMs: number;
}

/** A root that is not complete yet, and the XOR that the acker has for it. Both are 16 hexadecimal digits. */
export interface PendingRoot {
  readonly root: string;
  readonly xor: string;
}

const bucketCount = 3;

/** The values of a message to the acker. They are read by index, because destructuring is too slow on this path. */
type Values = readonly [hi: number, lo: number, xorHi: number, xorLo: number, spoutTask: number];

export class Acker extends BaseRichBolt {
  private readonly pending = new RotatingMap<Entry>(bucketCount);
  private readonly nowMs: () => number;
  private collector!: OutputCollector;

  /** `nowMs` is a monotonic clock in whole milliseconds. */
  constructor(nowMs: () => number) {
    super();
    this.nowMs = nowMs;
  }

  get entries(): readonly PendingRoot[] {
    const entries: PendingRoot[] = [];
    this.pending.forEach(({ xorHi, xorLo }, hi, lo) => {
      entries.push({ root: formatId(hi, lo), xor: formatId(xorHi, xorLo) });
    });
    return entries;
  }

  override declareOutputFields(_declarer: OutputFieldsDeclarer): void {}

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(tuple: Tuple): void {
    const values = tuple.getValues() as Values;
    const stream = tuple.getSourceStreamId();
    if (stream === tickStream) this.pending.rotate();
    else if (stream === ackInit) this.init(values);
    else if (stream === ackAck) this.ack(values);
    else if (stream === ackFail) this.fail(values);
    else if (stream === ackResetTimeout) this.reset(values, tuple.getSourceTask());
    this.collector.ack(tuple);
  }

  private init(values: Values): void {
    const hi = values[0];
    const lo = values[1];
    const xorHi = values[2];
    const xorLo = values[3];
    const spoutTask = values[4];
    const entry = this.pending.get(hi, lo);
    if (entry === undefined) {
      // The whole tree was processed within one turn of one worker, so there is nothing to remember.
      if (xorHi === 0 && xorLo === 0) this.notifySpout(spoutTask, ackAck, hi, lo, 0);
      else this.pending.set(hi, lo, { xorHi, xorLo, spoutTask, failed: false, startMs: this.nowMs() });
      return;
    }
    entry.xorHi ^= xorHi;
    entry.xorLo ^= xorLo;
    entry.spoutTask = spoutTask;
    this.finishIfDone(entry, hi, lo);
  }

  private ack(values: Values): void {
    const hi = values[0];
    const lo = values[1];
    const entry = this.pending.get(hi, lo) ?? this.addEntry(hi, lo);
    entry.xorHi ^= values[2];
    entry.xorLo ^= values[3];
    this.finishIfDone(entry, hi, lo);
  }

  private fail(values: Values): void {
    const hi = values[0];
    const lo = values[1];
    const entry = this.pending.get(hi, lo) ?? this.addEntry(hi, lo);
    entry.failed = true;
    this.finishIfDone(entry, hi, lo);
  }

  private reset(values: Values, sourceTask: number): void {
    const hi = values[0];
    const lo = values[1];
    const entry = this.pending.get(hi, lo);
    if (entry === undefined) return;
    this.pending.renew(hi, lo);
    if (entry.spoutTask === 0 || entry.spoutTask === sourceTask) return;
    this.notifySpout(entry.spoutTask, ackResetTimeout, hi, lo, this.nowMs() - entry.startMs);
  }

  private finishIfDone(entry: Entry, hi: number, lo: number): void {
    if (entry.spoutTask === 0) return;
    const complete = entry.xorHi === 0 && entry.xorLo === 0;
    if (!entry.failed && !complete) return;
    this.pending.take(hi, lo);
    this.notifySpout(entry.spoutTask, entry.failed ? ackFail : ackAck, hi, lo, this.nowMs() - entry.startMs);
  }

  private addEntry(hi: number, lo: number): Entry {
    const entry = { xorHi: 0, xorLo: 0, spoutTask: 0, failed: false, startMs: this.nowMs() };
    this.pending.set(hi, lo, entry);
    return entry;
  }

  private notifySpout(spoutTask: number, streamId: string, hi: number, lo: number, elapsedMs: number): void {
    this.collector.emitDirect(spoutTask, streamId, [hi, lo, elapsedMs]);
  }
}
