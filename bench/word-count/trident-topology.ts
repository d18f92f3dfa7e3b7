/** The word count in Trident as a benchmark: batches of 10,000 sentences, with the counts in memory. */
import { Config, type FieldList, type TopologyDefinition } from "storm-lab";
import {
  type BatchCoordinator,
  Count,
  type Emitter,
  type ITridentSpout,
  MemoryMapStateFactory,
  TridentTopology,
} from "storm-lab/trident";
import { sentences } from "./sentences.ts";

const batchSize = 10_000;

class SentenceBatchSpout implements ITridentSpout<null> {
  readonly componentKind = "trident-spout";
  readonly guarantee = "transactional";

  getOutputFields(): FieldList {
    return ["sentence"];
  }

  getCoordinator(): BatchCoordinator<null> {
    return { initializeTransaction: () => null };
  }

  getEmitter(): Emitter<null> {
    return {
      emitBatch: (_transaction, _metadata, collector) => {
        for (let index = 0; index < batchSize; index++) collector.emit([sentences[index % sentences.length] as string]);
      },
    };
  }
}

export default function wordCount(): TopologyDefinition {
  const conf = new Config();
  conf.setMaxSpoutPending(3).put("topology.trident.batch.emit.interval.millis", 1);
  const topology = new TridentTopology();
  topology
    .newStream<"sentence">("sentences", new SentenceBatchSpout())
    .parallelismHint(2)
    .each(
      ["sentence"],
      (tuple, collector) => {
        for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
      },
      ["word"],
    )
    .groupBy(["word"])
    .persistentAggregate(new MemoryMapStateFactory<number>("counts"), ["word"], new Count(), ["count"])
    .parallelismHint(2);
  return { name: "bench-trident-word-count", conf, topology: topology.build() };
}
