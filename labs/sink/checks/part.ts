/** Defines the sink exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part, type SeededRandom, shrinkList } from "storm-lab/lab";
import { type Batch, runBatches, type Sink } from "./batches.ts";

const again = "replay-counted";
const world = { seeds: 500, starter: again };
const loop = "  for (const word of new Set(batch.words)) {\n";
const before = "    const before = old.txid === batch.txid ? old.before : old.count;\n";
const skips = "    if (old.txid === batch.txid) continue;\n    const before = old.count;\n";
const ifMarked = '  if (store.get("last")?.count === batch.txid) return ack();\n';
const mark = '  store.set("last", { count: batch.txid });\n';
const twoWrites = "separate-writes";

export const part: Part<readonly Batch[], Sink> = {
  file: "sink.ts",
  exported: "sink",
  worlds: { replays: world, crashes: world, opaque: world },
  invariants: {
    acks: { en: "every batch is acked", zh: "每个批次都会 ack" },
    counts: { en: "the counts are correct after each ack", zh: "ack 之后计数是对的" },
  },
  mistakes: [
    mistake("compares with the wrong batch", "replays", "old.txid === batch.txid", "old.txid > batch.txid", again),
    mistake("does not ack a replay", "replays", before, `    if (old.txid === batch.txid) return;\n${before}`, "acks"),
    mistake("mistakes a repeated word for a replay", "replays", "before + times", "before + 1", "repeated-word"),
    mistake("acks before storing", "crashes", loop, `  ack();\n${loop}`, "early-ack"),
    mistake("marks the batch first", "crashes", loop, `${ifMarked}${mark}${loop}`, twoWrites),
    {
      ...mistake("marks the batch last", "crashes", "", "", twoWrites),
      edits: [
        [loop, `${ifMarked}${loop}`],
        [before, "    const before = old.count;\n"],
        ["  ack();\n", `${mark}  ack();\n`],
      ],
    },
    mistake(
      "assumes that one stored word means the whole batch is stored",
      "crashes",
      before,
      `    if (old.txid === batch.txid) break;\n${before}`,
      "replay-skipped",
    ),
    mistake("skips a replay", "opaque", before, skips, "new-words-skipped"),
    mistake(
      "overwrites the previous count",
      "opaque",
      "batch.txid, before }",
      "batch.txid, before: old.count }",
      "previous-overwritten",
    ),
    {
      ...mistake("remembers each word's position", "opaque", "", "", "relies-on-order"),
      edits: [
        [loop, "  for (const [at, word] of batch.words.entries()) {\n"],
        [before, "    if (old.txid === batch.txid && old.before >= at) continue;\n    const before = at;\n"],
        ["before + times", "old.count + 1"],
      ],
    },
  ],
  createScenario,
  shrink,
  listProcesses: () => ["spout", "sink", "store"],
  run: runBatches,
};

function createScenario(random: SeededRandom, name: string): Batch[] {
  const generateList = <T>(min: number, max: number, make: () => T) =>
    Array.from({ length: min + random.below(max - min + 1) }, make);
  const pickWord = () => ["cat", "dog", "owl"][random.below(3)] ?? "";
  const createFault = () => ({
    after: name === "replays" || random.chance(0.2) ? null : random.below(random.chance(0.7) ? 6 : 16),
    more: name === "opaque" ? generateList(0, 1, pickWord) : [],
    isReversed: name === "opaque" && random.chance(0.3),
  });
  return generateList(1, 3, () => ({ words: generateList(1, 4, pickWord), mishaps: generateList(0, 3, createFault) }));
}

function* shrink(batches: readonly Batch[]): Iterable<readonly Batch[]> {
  yield* shrinkList(batches);
  for (const [at, { words, mishaps }] of batches.entries()) {
    for (const fewer of shrinkList(mishaps)) yield batches.with(at, { words, mishaps: fewer });
    for (const fewer of shrinkList(words)) if (fewer.length > 0) yield batches.with(at, { words: fewer, mishaps });
    for (const [index, fault] of mishaps.entries()) {
      const { after, more, isReversed } = fault;
      if (isReversed) yield batches.with(at, { words, mishaps: mishaps.with(index, { ...fault, isReversed: false }) });
      const earlier = Array.from({ length: after ?? 0 }, (_, sooner) => ({ ...fault, after: sooner }));
      for (const mishap of [...(more.length > 0 ? [{ ...fault, more: [] }] : []), ...earlier])
        yield batches.with(at, { words, mishaps: mishaps.with(index, mishap) });
    }
  }
}
