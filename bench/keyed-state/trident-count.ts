/** A word count in Trident that runs as many batches as the benchmark asks for. */
import { setImmediate } from "node:timers/promises";
import type { StormTopology } from "storm-lab";
import { Count, type ITridentSpout, type MapState, type StateFactory, TridentTopology } from "storm-lab/trident";
import { createCountsFactory } from "../peer/trident-state.ts";
import { createNumberedSentences, wordsPerSentence } from "../word-count/sentences.ts";
import { onRequest, registerProcess } from "./messages.ts";
import { batchSentences, type Options, type Tally } from "./options.ts";
import { addToTally } from "./tally.ts";

const tasks = 2;
const keysPerRead = 5000;

export function buildTridentCount(options: Options<"trident">): StormTopology {
  const topology = new TridentTopology();
  topology
    .newStream<"sentence">("sentences", createSpout(options))
    .parallelismHint(tasks)
    .each(
      ["sentence"],
      (tuple, collector) => {
        for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
      },
      ["word"],
    )
    .groupBy(["word"])
    .persistentAggregate(createCheckedFactory(options), ["word"], new Count(), ["count"])
    .parallelismHint(tasks);
  return topology.build();
}

function createSpout({ folder, keys }: Options<"trident">): ITridentSpout<null> {
  const taskSentences = batchSentences / tasks;
  return {
    componentKind: "trident-spout",
    guarantee: "transactional",
    getOutputFields: () => ["sentence"],
    getCoordinator: (_streamId, _conf, context) => {
      let lastTxid = 0;
      let onDone = () => {};
      onRequest(folder, context, "work", ({ units }, answer) => {
        lastTxid += units / batchSentences;
        onDone = () => answer({});
      });
      return {
        isReady: (txid) => txid <= lastTxid,
        initializeTransaction: () => null,
        success: (txid) => {
          if (txid === lastTxid) onDone();
        },
      };
    },
    getEmitter: (_streamId, _conf, { thisTaskIndex }) => {
      registerProcess(folder);
      const getSentence = createNumberedSentences(keys);
      return {
        emitBatch: ({ txid }, _metadata, collector) => {
          const first = (txid - 1) * batchSentences + thisTaskIndex * taskSentences;
          for (let row = first; row < first + taskSentences; row++) collector.emit([getSentence(row)]);
        },
      };
    },
  };
}

function createCheckedFactory({ folder, keys, state: kind }: Options<"trident">): StateFactory<MapState<number>> {
  const factory = createCountsFactory(kind, folder);
  return {
    guarantee: factory.guarantee,
    makeState: async (conf, context) => {
      registerProcess(folder);
      const startMs = performance.now();
      const state = await factory.makeState(conf, context);
      await state.multiGet([["word0"]]);
      const ms = performance.now() - startMs;
      onRequest(folder, context, "load", (_request, answer) => answer({ ms }));
      onRequest(folder, context, "check", async ({ units }, answer) => {
        // With the `rows` state, all tasks share one database, so they divide the keys to check among them.
        const share = kind === "rows" ? { first: context.thisTaskIndex, step: tasks } : { first: 0, step: 1 };
        answer(await tallyCounts(state, keys, Math.round(units * wordsPerSentence), share));
      });
      return state;
    },
  };
}

/** Checks the counts. `words` is the number of emitted words. */
async function tallyCounts(
  state: MapState<number>,
  keys: number,
  words: number,
  { first, step }: { readonly first: number; readonly step: number },
): Promise<Tally> {
  const tally: Tally = { right: 0, numbers: 0 };
  for (let next = first; next < keys; ) {
    const part: number[] = [];
    for (; next < keys && part.length < keysPerRead; next += step) part.push(next);
    const found = await state.multiGet(part.map((key) => [`word${key}`]));
    for (const [index, key] of part.entries()) {
      const expected = Math.floor(words / keys) + (key < words % keys ? 1 : 0);
      if (found[index] !== undefined) addToTally(tally, key, found[index], expected);
    }
    // Yield, so that the worker can send heartbeats.
    await setImmediate();
  }
  return tally;
}
