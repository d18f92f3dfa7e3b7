/**
 * The word count in Trident as a benchmark: batches of 10,000 sentences, with the counts in memory.
 * `--million`: a million words.
 */
import { Config, type FieldList, type TopologyContext, type TopologyDefinition } from "storm-lab";
import {
  type BatchCoordinator,
  Count,
  type Emitter,
  type ITridentSpout,
  MemoryMapStateFactory,
  TridentTopology,
} from "storm-lab/trident";
import { createNumberedSentences, sentences } from "./sentences.ts";

const batchSize = 10_000;
const spoutTasks = 2;

class SentenceBatchSpout implements ITridentSpout<null> {
  readonly componentKind = "trident-spout";
  readonly guarantee = "transactional";

  getOutputFields(): FieldList {
    return ["sentence"];
  }

  getCoordinator(): BatchCoordinator<null> {
    return { initializeTransaction: () => null };
  }

  getEmitter(_streamId: string, _conf: unknown, _context: TopologyContext): Emitter<null> {
    return {
      emitBatch: (_transaction, _metadata, collector) => {
        for (let index = 0; index < batchSize; index++) collector.emit([sentences[index % sentences.length] as string]);
      },
    };
  }
}

/** Emits sentences that cycle through a million distinct words. */
class NumberedBatchSpout extends SentenceBatchSpout {
  override getEmitter(_streamId: string, _conf: unknown, { thisTaskIndex }: TopologyContext): Emitter<null> {
    const getSentence = createNumberedSentences(1_000_000);
    return {
      emitBatch: ({ txid }, _metadata, collector) => {
        const first = ((txid - 1) * spoutTasks + thisTaskIndex) * batchSize;
        for (let row = first; row < first + batchSize; row++) collector.emit([getSentence(row)]);
      },
    };
  }
}

export default function wordCount(args: readonly string[]): TopologyDefinition {
  const conf = new Config();
  conf.setMaxSpoutPending(3).put("topology.trident.batch.emit.interval.millis", 1);
  const topology = new TridentTopology();
  topology
    .newStream<"sentence">(
      "sentences",
      args.includes("--million") ? new NumberedBatchSpout() : new SentenceBatchSpout(),
    )
    .parallelismHint(spoutTasks)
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
