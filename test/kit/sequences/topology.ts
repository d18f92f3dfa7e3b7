/**
 * Reads lines of the form `KEY ROUND`. The state is the list of rounds for each key, so a test can see exactly which
 * lines were lost or repeated. The tasks report their state by appending to a file, which works with every engine and
 * kind of state, even while nimbus is stopped.
 */
import { appendFileSync } from "node:fs";
import {
  BaseBasicBolt,
  BaseStatefulBolt,
  type BasicOutputCollector,
  type Conf,
  FileSpout,
  KafkaSpout,
  type KafkaSpoutConfig,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";
import {
  ChangelogMapStateFactory,
  type CombinerAggregator,
  DatabaseMapStateFactory,
  FileBatchSpout,
  KafkaTridentSpoutOpaque,
  type MapState,
  MemoryMapStateFactory,
  type StateFactory,
  TridentTopology,
} from "storm-lab/trident";

/** A line of `reports.ndjson`. */
export interface Report {
  /** When the reporting process loaded this file, in milliseconds since 1970. */
  readonly loadedMs: number;
  readonly rounds?: Readonly<Record<string, readonly number[]>>;
  /** The spout's position in ZooKeeper. */
  readonly storedBytes?: number;
}

type Rounds = KeyValueState<string, number[]>;

const loadedMs = Date.now();

interface Options {
  readonly folder: string;
  /** `memory`, an address, or `sqlite` for a stateful bolt's default file. */
  readonly database: string;
  readonly isChangelog: boolean;
  readonly tasks: number;
  /** The Kafka source, or null to read the lines from input.txt in the folder. */
  readonly kafka: KafkaSpoutConfig | null;
}

export default function rounds(args: readonly string[]): TopologyDefinition {
  const [folder = "", kind, database = "", form, tasks, bootstrapServers, topic = "", groupId = ""] = args;
  const kafka = bootstrapServers === undefined ? null : { bootstrapServers, topics: [topic], groupId };
  const build = kind === "bolt" ? buildWithBolt : buildWithTrident;
  return build({ folder, database, isChangelog: form === "changelog", tasks: Number(tasks), kafka });
}

function buildWithBolt({ folder, database, isChangelog, tasks, kafka }: Options): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", () =>
    kafka === null ? new ReportingSpout(folder) : new KafkaSpout({ ...kafka, offsetCommitPeriodMs: 1000 }),
  );
  builder.setBolt("parse", () => new ParseLine()).shuffleGrouping("lines");
  builder.setBolt("count", () => new CollectRounds(folder), tasks).fieldsGrouping("parse", ["key"]);
  const conf = {
    "topology.state.provider": database.split(":", 1)[0],
    "topology.state.checkpoint.interval.ms": 500,
    ...(database.includes(":") ? { "topology.state.provider.config": database } : {}),
    "storm-lab.state.changelog": isChangelog,
  };
  return { name: "rounds", conf, topology: builder.createTopology() };
}

function buildWithTrident({ folder, database, isChangelog, tasks, kafka }: Options): TopologyDefinition {
  const collect: CombinerAggregator<number[]> = {
    init: (tuple) => [Number(tuple.values[0])],
    combine: (first, second) => [...first, ...second].sort((a, b) => a - b),
    zero: () => [],
  };
  const topology = new TridentTopology();
  const lines =
    kafka === null
      ? topology.newStream("lines", new FileBatchSpout(`${folder}/input.txt`))
      : topology
          .newStream(
            "lines",
            new KafkaTridentSpoutOpaque({ bootstrapServers: kafka.bootstrapServers, topics: kafka.topics }),
          )
          .project(["value"]);
  lines
    .flatMap((tuple) => [tuple.getString(0).split(" ")], ["key", "round"])
    .groupBy(["key"])
    .persistentAggregate(createFactory(database, isChangelog), ["round"], collect, ["rounds"])
    .parallelismHint(tasks)
    .newValuesStream()
    .peek((tuple) => report(folder, { rounds: { [tuple.getString(0)]: tuple.values[1] as number[] } }));
  return { name: "rounds", topology: topology.build() };
}

function createFactory(database: string, isChangelog: boolean): StateFactory<MapState<number[]>> {
  if (database === "memory") return new MemoryMapStateFactory("count");
  return isChangelog ? new ChangelogMapStateFactory(database, "count") : new DatabaseMapStateFactory(database, "count");
}

function report(folder: string, content: Omit<Report, "loadedMs">): void {
  appendFileSync(`${folder}/reports.ndjson`, `${JSON.stringify({ loadedMs, ...content })}\n`);
}

/**
 * A FileSpout that reports its stored position, so that the test can check that no earlier line is replayed. It reads
 * private members, because no command shows the position.
 */
class ReportingSpout extends FileSpout {
  private readonly folder: string;
  private ackedBytes: number | null = null;

  constructor(folder: string) {
    super(`${folder}/input.txt`);
    this.folder = folder;
  }

  override ack(messageId: unknown): void {
    super.ack(messageId);
    this.ackedBytes = (messageId as { file: { acked: { position: number } } }).file.acked.position;
  }

  override nextTuple(): void | Promise<void> {
    // biome-ignore lint/complexity/useLiteralKeys: brackets reach private members, and the compiler still checks them
    if (this.ackedBytes !== null && this["files"]["tracker"].isStored) {
      report(this.folder, { storedBytes: this.ackedBytes });
      this.ackedBytes = null;
    }
    return super.nextTuple();
  }
}

class ParseLine extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["key", "round"]);
  }

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emit(tuple.getStringByField(tuple.contains("line") ? "line" : "value").split(" "));
  }
}

class CollectRounds extends BaseStatefulBolt<Rounds> {
  private readonly folder: string;
  private collector!: OutputCollector;
  private state: Rounds | null = null;
  private reported = "";

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override initState(state: Rounds): void {
    this.state = state;
  }

  override execute(tuple: Tuple): void {
    const key = tuple.getString(0);
    this.state?.put(key, [...this.state.get(key, []), Number(tuple.getString(1))]);
    this.collector.ack(tuple);
  }

  override preCommit(): void {
    const rounds = Object.fromEntries(this.state ?? []);
    const text = JSON.stringify(rounds);
    if (text !== this.reported) report(this.folder, { rounds });
    this.reported = text;
  }
}
