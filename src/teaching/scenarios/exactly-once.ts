/** A scenario in which a word fails after it was counted. Plain bolts count it twice; Trident counts it once. */

import {
  type Conf,
  FailedException,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
} from "../../storm/topology/index.ts";
import {
  Count,
  type Emitter,
  FixedBatchSpout,
  MemoryMapStateFactory,
  TridentTopology,
  type TridentTuple,
} from "../../trident/index.ts";
import { createCountBolt, FunctionBolt, ListSpout, LocalWorld } from "./components.ts";
import type { Transcript } from "./transcript.ts";

const words = ["cat", "dog", "cat"];
const failingWord = "dog";

export async function playExactlyOnce(transcript: Transcript, seed: number): Promise<void> {
  const conf = { "topology.max.spout.pending": 1 };
  transcript.add(transcript.t("plainBolts"));
  await new LocalWorld(seed).run(buildPlainCount(transcript), conf);
  transcript.add(transcript.t("trident"));
  await new LocalWorld(seed).run(buildTridentCount(transcript), conf);
}

function buildPlainCount(transcript: Transcript): StormTopology {
  const shouldFail = createFault(transcript);
  const builder = new TopologyBuilder();
  builder.setSpout("words", () => new ListSpout(words, transcript));
  builder.setBolt("count", () => createCountBolt(transcript)).fieldsGrouping("words", ["value"]);
  builder
    .setBolt("report", () => new FunctionBolt((word) => (shouldFail(word) ? "fail" : [])))
    .shuffleGrouping("count");
  return builder.createTopology();
}

function buildTridentCount(transcript: Transcript): StormTopology {
  const shouldFail = createFault(transcript);
  const report = (tuple: TridentTuple) => {
    const word = tuple.getString(0);
    transcript.addAction(transcript.t("state"), transcript.t("counts", { word, count: tuple.getNumber(1) }));
    if (shouldFail(word)) throw new FailedException("the scenario fails this batch once");
  };
  const topology = new TridentTopology();
  topology
    .newStream<"word">(
      "words",
      new WordBatches((attempt) => transcript.addAction("words", transcript.t("batch", attempt))),
    )
    .groupBy(["word"])
    .persistentAggregate(new MemoryMapStateFactory<number>("counts"), ["word"], new Count(), ["count"])
    .newValuesStream()
    // Repartition, so that the failure occurs after the state has committed the batch.
    .shuffle()
    .peek(report);
  return topology.build();
}

/** Returns a predicate that is true only for the first occurrence of the failing word. */
function createFault(transcript: Transcript): (word: string) => boolean {
  let hasFailed = false;
  return (word) => {
    if (hasFailed || word !== failingWord) return false;
    hasFailed = true;
    transcript.addAction("report", transcript.t("fails", { word }));
    return true;
  };
}

type AttemptListener = (attempt: { readonly txid: number; readonly attempt: number }) => void;

/** Emits a batch for each word, and logs each attempt. */
class WordBatches extends FixedBatchSpout {
  private readonly onAttempt: AttemptListener;

  constructor(onAttempt: AttemptListener) {
    super(["word"], 1, ...words.map((word) => [word]));
    this.onAttempt = onAttempt;
  }

  override getEmitter(streamId: string, conf: Conf, context: TopologyContext): Emitter<null> {
    const emitter = super.getEmitter(streamId, conf, context);
    return {
      emitBatch: (attempt, metadata, collector) => {
        this.onAttempt(attempt);
        return emitter.emitBatch(attempt, metadata, collector);
      },
    };
  }
}
