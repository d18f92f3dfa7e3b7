/**
 * A topology that uses each feature that docs/engines.md promises for Apache Storm's workers. For each feature that
 * works, it creates an empty file named `FEATURE DETAIL`. `--drpc` is the invocations port of a DRPC server on this
 * machine. `--lacking` adds the unsupported features.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import {
  BaseBasicBolt,
  BaseRichBolt,
  BaseRichSpout,
  BaseStatefulBolt,
  BaseWindowedBolt,
  type BasicOutputCollector,
  type Conf,
  Count,
  type Counter,
  DRPCSpout,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  ReturnResults,
  ShellBolt,
  ShellSpout,
  type SpoutOutputCollector,
  SqliteInsertBolt,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
  type TupleWindow,
} from "storm-lab";

/** One stream for each grouping. */
const streams = ["shuffle", "fields", "all", "global", "none", "localOrShuffle", "partialKey"] as const;

/** Emits a tuple on each stream, and the next ones when these are acked. */
class Numbers extends BaseRichSpout {
  private readonly note: Note;
  private collector!: SpoutOutputCollector;
  private readers: readonly number[] = [];
  private round = 0;
  private isWaiting = false;

  constructor(note: Note) {
    super();
    this.note = note;
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.readers = context.getComponentTasks("reader");
  }

  override nextTuple(): void {
    if (this.isWaiting) return;
    this.isWaiting = true;
    const round = this.round++;
    this.collector.emit([round], `round ${round}`);
    for (const stream of streams) this.collector.emit(stream, [round]);
    const reader = this.readers[round % this.readers.length] as number;
    this.collector.emitDirect(reader, "direct", [reader]);
  }

  override ack(messageId: string): void {
    this.onTreeEnd(messageId, "ack");
  }

  override fail(messageId: string): void {
    this.onTreeEnd(messageId, "fail");
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["round"]);
    for (const stream of streams) declarer.declareStream(stream, ["round"]);
    declarer.declareStream("direct", true, ["task"]);
  }

  private onTreeEnd(messageId: string, how: string): void {
    this.isWaiting = false;
    if (messageId === `round ${this.round - 1}`) this.note(`tracking ${how}`);
  }
}

/** Does everything that a worker of storm-lab permits, and fails its first tuple. */
class Doer extends BaseRichBolt {
  private readonly note: Note;
  private collector!: OutputCollector;
  private context!: TopologyContext;
  private counter!: Counter;
  private executed = 0;

  constructor(note: Note) {
    super();
    this.note = note;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    this.context = context;
    context.publish("published", 1);
    this.counter = context.registerCounter("counted");
    context.addTaskHook({ emit: ({ outTasks }) => outTasks.length > 0 && this.note("hooks emit") });
  }

  override execute(tuple: Tuple): void {
    const { collector, context } = this;
    this.counter.increment();
    const readers = context.getComponentTasks("reader");
    const reader = readers[this.executed % readers.length] as number;
    collector.emitDirect(reader, "direct", tuple, [reader]);
    const tasks = collector.emit(tuple, ["word"]);
    this.probeUnsupported("emitAnswer", () => tasks.length);
    if (context.thisWorkerPort > 0 && context.thisWorkerTasks.includes(context.thisTaskId))
      this.note("workerFacts known");
    collector.resetTimeout(tuple);
    if (this.executed++ > 0) {
      collector.ack(tuple);
      return;
    }
    collector.reportError(new Error("told on purpose"));
    collector.fail(tuple);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["word"]);
    declarer.declareStream("direct", true, ["task"]);
  }

  private probeUnsupported(feature: string, ask: () => unknown): void {
    try {
      ask();
    } catch (error) {
      this.note(`${feature} ${(error as { readonly code?: string }).code}`);
    }
  }
}

class Reader extends BaseRichBolt {
  private readonly note: Note;
  private collector!: OutputCollector;
  private task = 0;

  constructor(note: Note) {
    super();
    this.note = note;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    this.task = context.thisTaskId;
  }

  override execute(tuple: Tuple): void {
    const source = tuple.getSourceComponent();
    const stream = tuple.getSourceStreamId();
    if (stream === "__tick") this.note("ticks tick");
    else if (source === "lines") this.note(`files ${tuple.getString(0)}`);
    else if (source === "program") this.note(`programs ${tuple.getValue(0)}`);
    else if (stream === "partialKey") this.note("partialKey first");
    else if (stream !== "direct") this.note(`groupings ${stream}`);
    else if (tuple.getValue(0) === this.task) this.note(`direct ${source}`);
    this.collector.ack(tuple);
  }
}

class Pairs extends BaseWindowedBolt {
  private readonly note: Note;

  constructor(note: Note) {
    super();
    this.note = note;
  }

  override execute(window: TupleWindow): void {
    this.note(`windows of ${window.get().length}`);
  }
}

/** The second commit shows that checkpoints go through the whole topology. */
class Rounds extends BaseStatefulBolt<KeyValueState<string, number>> {
  private readonly note: Note;
  private state!: KeyValueState<string, number>;
  private collector!: OutputCollector;
  private commits = 0;

  constructor(note: Note) {
    super();
    this.note = note;
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override initState(state: KeyValueState<string, number>): void {
    this.state = state;
  }

  override execute(tuple: Tuple): void {
    this.state.put("rounds", this.state.get("rounds", 0) + 1);
    this.collector.ack(tuple);
  }

  override preCommit(): void {
    if (++this.commits === 2) this.note("states committed");
  }
}

/** Emits each word in capitals. */
class ProgramSpout extends ShellSpout {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["word"]);
  }
}

class Program extends ShellBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["word"]);
  }
}

/** Answers calls of the function `capitals`. */
class CapitalsAnswerBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emit([tuple.getString(0).toUpperCase(), tuple.getValue(1)]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["result", "return-info"]);
  }
}

type Note = (what: string) => void;

export default function features(args: readonly string[]): TopologyDefinition {
  const { values } = parseArgs({
    args: [...args],
    options: {
      folder: { type: "string", default: "" },
      drpc: { type: "string", default: "" },
      lacking: { type: "boolean", default: false },
    },
  });
  const { folder, drpc, lacking } = values;
  const noted = new Set<string>();
  const record: Note = (what) => {
    if (!noted.has(what)) writeFileSync(join(folder, what), "");
    noted.add(what);
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "lines.txt"), "line\n");
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", () => new Numbers(record));
  builder.setSpout("lines", () => new FileSpout(join(folder, "lines.txt")));
  builder
    .setBolt("pairs", () => new Pairs(record).withTumblingWindow(Count.of(2)))
    .shuffleGrouping("numbers", "shuffle");
  builder.setBolt("rounds", () => new Rounds(record)).shuffleGrouping("numbers", "shuffle");
  const rows = `sqlite:${join(folder, "rows.db")}`;
  builder.setBolt("rows", () => new SqliteInsertBolt(rows)).shuffleGrouping("numbers", "shuffle");
  builder.setBolt("doer", () => new Doer(record)).shuffleGrouping("numbers");
  builder.setBolt("program", () => new Program("python3", "capitals.py")).shuffleGrouping("doer");
  const reader = builder
    .setBolt("reader", () => new Reader(record), 2)
    .shuffleGrouping("numbers", "shuffle")
    .fieldsGrouping("numbers", "fields", ["round"])
    .allGrouping("numbers", "all")
    .globalGrouping("numbers", "global")
    .noneGrouping("numbers", "none")
    .localOrShuffleGrouping("numbers", "localOrShuffle")
    .partialKeyGrouping("numbers", "partialKey", ["round"])
    .directGrouping("numbers", "direct")
    .directGrouping("doer", "direct")
    .shuffleGrouping("program")
    .shuffleGrouping("lines")
    .addConfiguration("topology.tick.tuple.freq.secs", 1);
  if (lacking) {
    // Use a spout: in a stateful topology, storm-lab wraps shell bolts to forward checkpoints, but not shell spouts.
    builder.setSpout("program-spout", () => new ProgramSpout("python3", "words.py"));
    reader.customGrouping("program-spout", { prepare: () => {}, chooseTasks: () => [] });
  }
  builder.setSpout("calls", () => new DRPCSpout("capitals"));
  builder.setBolt("answer", () => new CapitalsAnswerBolt()).shuffleGrouping("calls");
  builder.setBolt("return", () => new ReturnResults()).shuffleGrouping("answer");
  const conf = {
    "drpc.servers": ["127.0.0.1"],
    "drpc.invocations.port": Number(drpc),
    "topology.builtin.metrics.bucket.size.secs": 1,
    "topology.state.provider": "sqlite",
    "topology.state.provider.config": `sqlite:${join(folder, "states.db")}`,
  };
  return { name: "features", conf, topology: builder.createTopology() };
}
