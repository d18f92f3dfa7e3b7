/**
 * Sends fruits, as in lab 3, through the groupings that the lab does not use.
 * `--add FEATURE` adds one that not every engine has.
 */
import { parseArgs } from "node:util";
import {
  BaseBasicBolt,
  BaseRichSpout,
  type BasicOutputCollector,
  type Conf,
  Config,
  type CustomStreamGrouping,
  type OutputFieldsDeclarer,
  ShellBolt,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

const kinds = ["apple", "banana", "cherry", "grape"];
const fruits = 90;

class FruitSpout extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private number = 0;

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    if (this.number === fruits) this.collector.exhausted();
    else this.collector.emit([kinds[this.number % kinds.length], ++this.number]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["kind", "number"]);
  }
}

/** Prints what its task receives. */
class BasketBolt extends BaseBasicBolt {
  protected name = "";

  override prepare(_conf: Conf, context: TopologyContext): void {
    this.name = `${context.thisComponentId}, task ${context.thisTaskId}`;
  }

  override execute(tuple: Tuple): void {
    process.stdout.write(`${this.name}: ${tuple.getString(0)} ${tuple.getNumber(1)}\n`);
  }
}

/** A bolt that receives only tick tuples, and prints a numeric value from its conf. */
class Clock extends BasketBolt {
  private channel: unknown;

  override prepare(conf: Conf, context: TopologyContext): void {
    super.prepare(conf, context);
    this.channel = conf["channel.id"];
  }

  override execute(tuple: Tuple): void {
    process.stdout.write(`${this.name}: ${tuple.getSourceStreamId()} ${this.channel}\n`);
  }
}

/** Sends apples to the first task, bananas to the second, and so on. */
class Porter extends BaseBasicBolt {
  private tasks: readonly number[] = [];

  override prepare(_conf: Conf, context: TopologyContext): void {
    this.tasks = context.getComponentTasks("called");
  }

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emitDirect(this.tasks[kinds.indexOf(tuple.getString(0))] as number, tuple.getValues());
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(true, ["kind", "number"]);
  }
}

class PorterProgram extends ShellBolt {
  constructor() {
    super("python3", "porter.py");
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(true, ["kind", "number"]);
  }
}

class ByKind implements CustomStreamGrouping {
  private tasks: readonly number[] = [];

  prepare(_context: unknown, _stream: unknown, targetTasks: readonly number[]): void {
    this.tasks = targetTasks;
  }

  chooseTasks(_taskId: number, [kind]: readonly unknown[]): readonly number[] {
    return [this.tasks[kinds.indexOf(String(kind))] as number];
  }
}

/** The keys are the names of the features in src/storm/user-code/engines.ts. */
const further: Readonly<Record<string, (builder: TopologyBuilder) => void>> = {
  partialKeyElse: (builder) => {
    builder.setBolt("pair-by-number", new BasketBolt(), 4).partialKeyGrouping("fruits", ["number"]);
  },
  customGrouping: (builder) => {
    builder.setBolt("chosen", new BasketBolt(), 4).customGrouping("fruits", () => new ByKind());
  },
  directOfPrograms: (builder) => {
    builder.setBolt("program", new PorterProgram()).shuffleGrouping("fruits");
    builder.setBolt("called-by-program", new BasketBolt(), 4).directGrouping("program");
  },
};

export default function groupings(args: readonly string[]): TopologyDefinition {
  const { values } = parseArgs({ args: [...args], options: { add: { type: "string", multiple: true, default: [] } } });
  const builder = new TopologyBuilder();
  builder.setSpout("fruits", new FruitSpout(), 1);
  builder.setBolt("pair", new BasketBolt(), 4).partialKeyGrouping("fruits", ["kind"]);
  builder.setBolt("anybody", new BasketBolt(), 2).noneGrouping("fruits");
  builder
    .setBolt("clock", new Clock())
    .shuffleGrouping("__system", "__tick")
    .addConfiguration("topology.tick.tuple.freq.secs", 1);
  builder.setBolt("porter", new Porter()).shuffleGrouping("fruits");
  builder.setBolt("called", new BasketBolt(), 4).directGrouping("porter");
  for (const feature of values.add) further[feature]?.(builder);
  return { name: "further-groupings", conf: new Config().setNumWorkers(2), topology: builder.createTopology() };
}
