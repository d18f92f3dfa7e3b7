/**
 * Counts many distinct words into a changelog. The arguments are a folder, the database, the number of words,
 * and the number of the state's tasks. The text is `word0`, `word1` and so on, again and again.
 * The folder's file `limit` says how many words of it may be emitted.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { FieldList, TopologyDefinition } from "storm-lab";
import {
  ChangelogMapStateFactory,
  Count,
  type IOpaquePartitionedTridentSpout,
  type TransactionAttempt,
  type TridentCollector,
  TridentTopology,
} from "storm-lab/trident";

export default function manyKeys([folder = "", database = "", keys, tasks]: readonly string[]): TopologyDefinition {
  const topology = new TridentTopology();
  topology
    .newStream<"word">("words", new WordSpout(join(folder, "limit"), Number(keys)))
    .groupBy(["word"])
    .persistentAggregate(new ChangelogMapStateFactory<number>(database, "counts"), [], new Count(), ["count"])
    .parallelismHint(Number(tasks));
  const conf = {
    "topology.workers": 2,
    "topology.message.timeout.secs": 8,
    "topology.max.spout.pending": 2,
    "topology.trident.batch.emit.interval.millis": 50,
  };
  return { name: "many-keys", conf, topology: topology.build() };
}

/** A spout that emits a different number of words on each attempt at a batch. */
class WordSpout implements IOpaquePartitionedTridentSpout<number> {
  readonly componentKind = "opaque-partitioned-trident-spout";
  private readonly limitPath: string;
  private readonly keys: number;

  constructor(limitPath: string, keys: number) {
    this.limitPath = limitPath;
    this.keys = keys;
  }

  getOutputFields(): FieldList {
    return ["word"];
  }

  getPartitions(): readonly string[] {
    return ["the text"];
  }

  async emitPartitionBatch(
    { txid, attempt }: TransactionAttempt,
    collector: TridentCollector,
    _partition: string,
    previous: number | null,
  ): Promise<number> {
    const from = previous ?? 0;
    const size = Math.ceil(this.keys / 20) + ((txid * 131 + attempt * 977) % 3000);
    const end = Math.min(from + size, Number(await readFile(this.limitPath, "utf8")));
    for (let index = from; index < end; index++) collector.emit([`word${index % this.keys}`]);
    return Math.max(from, end);
  }
}
