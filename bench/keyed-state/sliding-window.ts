/**
 * Sums the numbers 0, 1, 2 and so on in a sliding window, with acks.
 * The bolt reads only the new and the expired tuples.
 */
import {
  BaseBasicBolt,
  BaseRichSpout,
  BaseWindowedBolt,
  Count,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
  type TupleWindow,
} from "storm-lab";
import { onRequest, registerProcess } from "./messages.ts";
import { type Options, type Tally, windowSlide } from "./options.ts";
import { addToTally } from "./tally.ts";

/** Tallies each full window as one key. A module variable is enough, because all tasks run in one thread. */
const tally: Tally = { right: 0, numbers: 0 };
let windows = 0;

export function buildSlidingWindow(options: Options<"window">): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", () => new NumberSpout(options));
  builder
    .setBolt("sum", () => new SumBolt(options).withWindow(Count.of(options.length), Count.of(windowSlide)))
    .shuffleGrouping("numbers");
  builder.setBolt("check", () => new CheckBolt(options)).shuffleGrouping("sum");
  return builder.createTopology();
}

class NumberSpout extends BaseRichSpout {
  private readonly options: Options<"window">;
  private collector!: SpoutOutputCollector;
  private due = 0;
  private emitted = 0;
  private acked = 0;
  private onDone: (() => void) | undefined;

  constructor(options: Options<"window">) {
    super();
    this.options = options;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["number"]);
  }

  override open(_conf: unknown, context: TopologyContext, collector: SpoutOutputCollector): void {
    const { folder } = this.options;
    this.collector = collector;
    registerProcess(folder);
    onRequest(folder, context, "work", ({ units }, answer) => {
      this.due += units;
      this.onDone = () => answer({});
    });
    onRequest(folder, context, "check", (_request, answer) => answer(tally));
  }

  override nextTuple(): void {
    if (this.emitted < this.due) {
      this.collector.emit([this.emitted], ++this.emitted);
      return;
    }
    // The tuples of the last window are not acked until they expire.
    const expired = this.due - this.options.length;
    if (this.acked < expired || windows <= expired / windowSlide) return;
    this.onDone?.();
    this.onDone = undefined;
  }

  override ack(): void {
    this.acked++;
  }

  override fail(): void {
    throw new Error("a tuple has failed");
  }
}

class SumBolt extends BaseWindowedBolt {
  private readonly options: Options<"window">;
  private collector!: OutputCollector;
  private tuples = 0;
  private sum = 0;

  constructor(options: Options<"window">) {
    super();
    this.options = options;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["sum"]);
  }

  override prepare(_conf: unknown, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(window: TupleWindow): void {
    for (const tuple of window.getNew()) this.sum += tuple.getNumber(0);
    for (const tuple of window.getExpired()) this.sum -= tuple.getNumber(0);
    this.tuples += windowSlide;
    // Skip windows that are not full yet, because their results would take most of the benchmark's time.
    if (this.tuples < this.options.length) return;
    if (this.options.anchors === "new") this.collector.emit(window.getNew(), [this.sum]);
    else this.collector.emit([this.sum]);
  }
}

class CheckBolt extends BaseBasicBolt {
  private readonly length: number;

  constructor({ length }: Options<"window">) {
    super();
    this.length = length;
  }

  override execute(tuple: Tuple): void {
    const first = windows * windowSlide;
    addToTally(tally, windows++, tuple.getNumber(0), (this.length * (2 * first + this.length - 1)) / 2);
  }
}
