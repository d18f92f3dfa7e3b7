/**
 * Counts lines in each kind of state. The arguments are the kind, the source and the database. The source is the path
 * of a file, or else a Kafka topic. A release has stored data with this program, so it may use only that release's API.
 */
import {
  BaseStatefulBolt,
  type Conf,
  FileSpout,
  KafkaSpout,
  type KeyValueState,
  type OutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";
import {
  ChangelogMapStateFactory,
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  KafkaTridentSpoutOpaque,
  TridentTopology,
} from "storm-lab/trident";

type Counts = KeyValueState<string, number>;
type CountListener = (line: string, count: number) => void;

export default function countLines(args: readonly string[]): TopologyDefinition {
  // biome-ignore lint/suspicious/noConsole: `storm-lab results` shows what a topology prints.
  return defineCounts(args, (line, count) => console.log(`${line}=${count}`));
}

/** The kinds are `bolt-rows`, `bolt-changelog`, `trident-rows` and `trident-changelog`. */
export function defineCounts([kind = "", source = "", database = ""]: readonly string[], onCount: CountListener) {
  const isFile = source.startsWith("/");
  const field = isFile ? "line" : "value";
  const name = `${isFile ? "file" : "kafka"}-${kind}`;
  const kafka = { bootstrapServers: "localhost:9092", topics: [source] };
  const isChangelog = kind.endsWith("changelog");
  if (kind.startsWith("trident")) {
    const trident = new TridentTopology();
    const state = isChangelog
      ? new ChangelogMapStateFactory<number>(database, name)
      : new DatabaseMapStateFactory<number>(database, name, "opaque");
    trident
      .newStream<typeof field>(name, isFile ? new FileBatchSpout(source) : new KafkaTridentSpoutOpaque(kafka))
      .groupBy([field])
      .persistentAggregate(state, [field], new Count(), ["count"])
      .newValuesStream()
      .peek((tuple) => onCount(tuple.getString(0), Number(tuple.values[1])));
    return { name, conf: {}, topology: trident.build() };
  }
  const builder = new TopologyBuilder();
  const spout = isFile ? new FileSpout(source) : new KafkaSpout({ ...kafka, groupId: name, offsetCommitPeriodMs: 200 });
  builder.setSpout("lines", spout);
  builder.setBolt("count", () => new CountBolt(field, onCount)).shuffleGrouping("lines");
  const conf = {
    "topology.state.provider": database.split(":", 1)[0],
    "topology.state.provider.config": database,
    "storm-lab.state.changelog": isChangelog,
  };
  return { name, conf, topology: builder.createTopology() };
}

class CountBolt extends BaseStatefulBolt<Counts> {
  private readonly field: string;
  private readonly onCount: CountListener;
  private collector!: OutputCollector;
  private counts!: Counts;

  constructor(field: string, onCount: CountListener) {
    super();
    this.field = field;
    this.onCount = onCount;
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override initState(counts: Counts): void {
    this.counts = counts;
  }

  override execute(tuple: Tuple): void {
    const line = tuple.getStringByField(this.field);
    const count = this.counts.get(line, 0) + 1;
    this.counts.put(line, count);
    this.onCount(line, count);
    this.collector.ack(tuple);
  }
}
