/**
 * A tracked word count for one simulated worker process. It splits sentences into words and counts them. It also joins
 * words into pairs, each anchored to both of its words.
 */
import type { SimulatedProcess } from "../../../../src/runtime/simulated/index.ts";
import {
  type OutputCollector,
  type StormTopology,
  TopologyBuilder,
  type Tuple,
} from "../../../../src/storm/topology/index.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";
import type { Sentences } from "./sentences.ts";

export const messageTimeoutSecs = 3;

/** One in this many sentences has a word that the counter fails at the first emission. */
const refusedEvery = 13;

export const wordCountConf = {
  "topology.message.timeout.secs": messageTimeoutSecs,
  "topology.max.spout.pending": 40,
  "topology.sleep.spout.wait.strategy.time.ms": 20,
  "topology.executor.receive.buffer.size": 64,
};

/** Builds the topology. `life` identifies this incarnation of the process in the record. */
export function buildWordCount(process: SimulatedProcess, sentences: Sentences, life: string): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("spout", createSentenceSpout(process, sentences, life), 2);
  builder
    .setBolt(
      "split",
      bolt({
        declares: ["word", "emission", "position"],
        execute: (tuple, out) => {
          const [words, emission] = tuple.getValues() as [string[], number];
          for (const [position, word] of words.entries()) out.emit(tuple, [word, emission, position]);
          out.ack(tuple);
        },
      }),
      3,
    )
    .shuffleGrouping("spout");
  builder.setBolt("count", createCounter(process, sentences), 3).fieldsGrouping("split", ["word"]);
  builder.setBolt("join", join(), 2).noneGrouping("split").addConfiguration("topology.tick.tuple.freq.secs", 0.2);
  builder
    .setBolt(
      "seen",
      bolt({
        execute: (tuple, out) => {
          if (process.alive) {
            for (const [emission, position] of tuple.getValue(0) as [number, number][])
              sentences.recordJoin(emission, position);
          }
          out.ack(tuple);
        },
      }),
      2,
    )
    .shuffleGrouping("join");
  return builder.createTopology();
}

/** Creates the spout. Its actions after the process's simulated death are not recorded. */
function createSentenceSpout(process: SimulatedProcess, sentences: Sentences, life: string) {
  return spout(() => {
    const waiting: number[] = [];
    let lifeOfTask = "";
    return {
      declares: ["words", "emission"],
      open: (_out, context) => {
        const { length } = context.getComponentTasks("spout");
        lifeOfTask = `${life} task ${context.thisTaskId}`;
        waiting.push(...sentences.listUnacked(context.thisTaskIndex, length));
      },
      nextTuple: (out) => {
        if (!process.alive) return;
        const sentence = waiting.shift();
        if (sentence === undefined) return out.exhausted();
        const emission = sentences.emit(sentence, lifeOfTask);
        out.emit([emission.words, emission.number], emission.number);
      },
      ack: (number) => {
        if (process.alive) sentences.recordEnd(number as number, "ack", lifeOfTask, process.nowUs / 1000);
      },
      fail: (number) => {
        if (!process.alive) return;
        sentences.recordEnd(number as number, "fail", lifeOfTask, process.nowUs / 1000);
        waiting.push(sentences.emissions[number as number]?.sentence as number);
      },
    };
  });
}

/** Counts words. Some take time, and some are failed at the first emission of their sentence. */
function createCounter(process: SimulatedProcess, sentences: Sentences) {
  return bolt({
    execute: (tuple, out) => {
      const [, emission, position] = tuple.getValues() as [string, number, number];
      const finish = () => {
        if (isRefused(sentences, emission, position)) {
          if (process.alive) sentences.recordFail(emission, process.nowUs / 1000);
          return out.fail(tuple);
        }
        if (process.alive) sentences.recordCount(emission, position);
        out.ack(tuple);
      };
      if (emission % 7 !== 0) return finish();
      const { promise, resolve } = Promise.withResolvers<void>();
      process.runtime.timers.after(1, resolve);
      return promise.then(finish);
    },
  });
}

function isRefused(sentences: Sentences, emission: number, position: number): boolean {
  return emission < sentences.texts.length && emission % refusedEvery === 0 && position === 1;
}

/** Joins two words at a time. On a tick, it emits a waiting word alone. */
function join() {
  return bolt(() => {
    let held: Tuple[] = [];
    const release = (out: OutputCollector) => {
      out.emit(held, [held.map((tuple) => [tuple.getNumber(1), tuple.getNumber(2)])]);
      for (const tuple of held) out.ack(tuple);
      held = [];
    };
    return {
      declares: ["pair"],
      execute: (tuple, out) => {
        const isTick = tuple.getSourceStreamId() === "__tick";
        if (!isTick) held.push(tuple);
        if (held.length === 2 || (isTick && held.length > 0)) release(out);
      },
    };
  });
}
