/** The cases beside Flink, and the notes that say how the two sides differ in them. */
import { wordsPerSentence } from "../word-count/sentences.ts";
import type { OtherCase, TopologyCase } from "./cases.ts";
import { flinkJvmOptions } from "./flink.ts";
import { measureColdStart, plainWords, type Topology } from "./measure.ts";
import type { TopologyOptions } from "./options.ts";
import { measureLocal } from "./programs.ts";
import type { ReportRow } from "./report.ts";
import { batchSize } from "./trident.ts";

const checkpoints = { "execution.checkpointing.interval": "1 s" };
const unacked: Topology = { ...plainWords, acked: false };
const trident: Topology = { ...plainWords, workers: 2, tridentState: "sqlite" };

export const flinkTopologyCases: readonly TopologyCase[] = [
  {
    ...wordCountCase("exactly once, SQLite", trident, checkpoints, { sign: "≥", ratio: 1.2 }),
    tuned: { "peer.combiner.words": batchSize * wordsPerSentence },
  },
  wordCountCase("exactly once, in memory", { ...trident, tridentState: "memory" }, checkpoints),
  wordCountCase("tuple by tuple, 1 worker", unacked, {}),
  wordCountCase("a million words, acked", { ...plainWords, workers: 2, shape: "distinct" }, checkpoints),
  // With SQLite, one batch of these takes longer than a turn.
  wordCountCase(
    "a million words, exactly once",
    { ...trident, shape: "distinct", tridentState: "memory" },
    checkpoints,
  ),
];

export const flinkOtherCases: readonly OtherCase[] = [
  { name: "local run to first word", lines: [{ figure: "seconds" }], measure: measureLocal },
  {
    name: "cold start to first word",
    lines: [{ figure: "seconds" }],
    measure: (arena) => measureColdStart(arena, unacked),
  },
];

export const flinkNotes: readonly string[] = [
  `Rates are sentences. Memory is PSS; "all" adds storm-lab's daemons, which also run during Flink's turns.
After each rate's last turn the sources were stopped, and the count of every word was compared with what they had emitted.`,
  `Flink is one JVM (${flinkJvmOptions.join(" ")}) with parallelism 2, object reuse, chaining, and its state on the heap.
It begins a checkpoint to the file system each second, except in "tuple by tuple", where neither side has a guarantee.
"Flink, tuned" adds up equal words before they change tasks, as Trident does in each batch. "Flink" sends every word.`,
  `"exactly once" is Trident on 2 workers. With SQLite, each batch is on disk before it counts as done.
Flink's words count at once, and are on disk with the next checkpoint. So both can go on after a killed worker; no run kills one.
"in memory" is weaker than Flink: a killed worker loses its counts. Both cases with a million words keep their counts in memory, too.
"acked" has 2 workers, and is only at least once.`,
  `"cold start" includes storm-lab's up and submit. Flink starts the same one JVM as in "local run", not a cluster.`,
];

/** Flink has no acks, so its words are metered where they are counted. */
function wordCountCase(
  name: string,
  topology: Topology,
  conf: TopologyOptions["conf"],
  goal?: ReportRow["goal"],
): TopologyCase {
  return {
    name,
    lines: [{ figure: "1000/s", ...(goal && { goal }) }, { figure: "workers, MB" }, { figure: "all, MB" }],
    topology: { ...topology, isChecked: true },
    peer: { topology: { acked: false }, conf },
    perTuple: wordsPerSentence,
  };
}
