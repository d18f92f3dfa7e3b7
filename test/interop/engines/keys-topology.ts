/**
 * Sends keys through a fields grouping, choosing values that a JSON round trip would change. Also reads
 * `FOLDER/lines.txt` with a FileSpout. Each task appends its input to a file in FOLDER.
 */
import { appendFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import {
  BaseBasicBolt,
  BaseRichSpout,
  BaseStatefulBolt,
  type Conf,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

export const keys: readonly unknown[] = [
  ...[-1, -2, -0, 0.1 + 0.2, 2 ** 60, Number.NaN, 5n, 2n ** 70n, "größe-😀", "\ud800", "$storm-lab:", null, true],
  ...[new Date(86_400_001), new Uint8Array([0, 255]), [1, [2n]], { a: new Date(7) }, new Set(["a"])],
  new Map<unknown, unknown>([
    [1, "a"],
    ["1", 2n],
  ]),
];

class KeySpout extends BaseRichSpout {
  private readonly folder: string;
  private collector!: SpoutOutputCollector;
  private readonly waiting = [...keys.keys()];

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    const index = this.waiting.shift();
    if (index !== undefined) this.collector.emit([keys[index], index], index);
  }

  override ack(index: unknown): void {
    appendFileSync(`${this.folder}/acked.txt`, `${index}\n`);
  }

  override fail(index: unknown): void {
    this.waiting.push(index as number);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["key", "index"]);
  }
}

class RecordBolt extends BaseBasicBolt {
  private readonly folder: string;
  private context!: TopologyContext;

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override prepare(_conf: Conf, context: TopologyContext): void {
    if (!context.thisWorkerTasks.includes(context.thisTaskId)) throw new Error("the worker lacks this task");
    this.context = context;
  }

  override execute(tuple: Tuple): void {
    const { thisComponentId, thisTaskIndex } = this.context;
    const [value, index] = tuple.getValues();
    const text =
      typeof index === "number" ? `${index} ${thisTaskIndex} ${isDeepStrictEqual(value, keys[index])}` : value;
    appendFileSync(`${this.folder}/${thisComponentId}.txt`, `${text}\n`);
  }
}

/** Counts the lines in its state, and appends the number at each checkpoint. */
class CountBolt extends BaseStatefulBolt<KeyValueState<string, number>> {
  private readonly folder: string;
  private collector!: OutputCollector;
  private state!: KeyValueState<string, number>;

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override initState(state: KeyValueState<string, number>): void {
    this.state = state;
  }

  override execute(tuple: Tuple): void {
    this.state.put("lines", this.state.get("lines", 0) + 1);
    this.collector.ack(tuple);
  }

  override preCommit(): void {
    // A checkpoint that a kill has interrupted is committed before `initState`.
    if (this.state === undefined) return;
    appendFileSync(`${this.folder}/count.txt`, `${this.state.get("lines", 0)}\n`);
  }
}

/** Throws in `prepare`. */
class BrokenBolt extends RecordBolt {
  override prepare(): void {
    throw new Error("broken on purpose");
  }
}

export default function sendKeys([folder = "", broken]: readonly string[]): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", () => new FileSpout(`${folder}/lines.txt`));
  builder
    .setBolt("read", () => (broken === undefined ? new RecordBolt(folder) : new BrokenBolt(folder)))
    .shuffleGrouping("lines");
  builder.setBolt("count", () => new CountBolt(folder)).shuffleGrouping("lines");
  builder.setSpout("keys", () => new KeySpout(folder));
  builder.setBolt("by-key", () => new RecordBolt(folder), 3).fieldsGrouping("keys", ["key"]);
  builder.setBolt("copy", () => new RecordBolt(folder)).globalGrouping("keys");
  const conf = {
    "topology.workers": 2,
    "topology.stats.sample.rate": 1,
    "topology.state.provider": "sqlite",
    "topology.state.provider.config": `sqlite:${folder}/state.db`,
  };
  return { name: "keys", conf, topology: builder.createTopology() };
}
