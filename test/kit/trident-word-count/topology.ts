/**
 * Counts the words of two files with Trident. A transactional spout reads `replayed.txt`, and an opaque spout reads
 * `other.txt`. The words of `other.txt` are also counted in a changelog state. The arguments are the folder and the
 * database for the counts.
 */
import { open } from "node:fs/promises";
import { join } from "node:path";
import type { FieldList, TopologyDefinition } from "storm-lab";
import {
  ChangelogMapStateFactory,
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  type IOpaquePartitionedTridentSpout,
  type MapState,
  type StateFactory,
  type Stream,
  type TransactionAttempt,
  type TridentCollector,
  TridentTopology,
} from "storm-lab/trident";

export default function tridentWordCount([folder = "", database = ""]: readonly string[]): TopologyDefinition {
  const topology = new TridentTopology();
  const count = (lines: Stream<"line">, factory: StateFactory<MapState<number>>) =>
    lines
      .flatMap(
        (tuple) =>
          tuple
            .getStringByField("line")
            .split(" ")
            .map((word) => [word]),
        ["word"],
      )
      .groupBy(["word"])
      .persistentAggregate(factory, ["word"], new Count(), ["count"])
      .parallelismHint(2);
  const replayed = topology.newStream<"line" | "file">("replayed", new FileBatchSpout(join(folder, "replayed.txt")));
  count(replayed.project(["line"]), new DatabaseMapStateFactory(database, "replayed", "transactional"));
  const other = topology.newStream<"line">("other", new AnySizeSpout(join(folder, "other.txt")));
  count(other, new DatabaseMapStateFactory(database, "other"));
  count(other, new ChangelogMapStateFactory(database, "logged"));
  const conf = {
    "topology.workers": 2,
    "topology.message.timeout.secs": 5,
    "topology.max.spout.pending": 3,
    "topology.trident.batch.emit.interval.millis": 20,
  };
  return { name: "trident-word-count", conf, topology: topology.build() };
}

/** An opaque spout whose batches may change size when they are replayed. */
class AnySizeSpout implements IOpaquePartitionedTridentSpout<number> {
  readonly componentKind = "opaque-partitioned-trident-spout";
  private readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  getOutputFields(): FieldList {
    return ["line"];
  }

  getPartitions(): readonly string[] {
    return ["the file"];
  }

  /** Emits a batch, and returns the file offset at which the next batch starts. */
  async emitPartitionBatch(
    { txid, attempt }: TransactionAttempt,
    collector: TridentCollector,
    _partition: string,
    previous: number | null,
  ): Promise<number> {
    const from = previous ?? 0;
    const bytes = Buffer.alloc(500 + ((txid * 131 + attempt * 977) % 5000));
    await using file = await open(this.path);
    const { bytesRead } = await file.read(bytes, 0, bytes.length, from);
    const completeLines = bytes.subarray(0, bytesRead).toString().split("\n").slice(0, -1);
    for (const line of completeLines) collector.emit([line]);
    return completeLines.reduce((end, line) => end + line.length + 1, from);
  }
}
