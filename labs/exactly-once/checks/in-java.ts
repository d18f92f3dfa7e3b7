/** The Java variant of this lab. */
import { addJavaLines, type JavaParts, javaEdit } from "storm-lab/lab";
import { createPointsCheck } from "./purchases.ts";

const writeCount = [
  addJavaLines(
    "WordCount",
    "发出这一行里的每个单词。",
    '            for (String word : tuple.getString(0).split(" ")) {',
    "                collector.emit(new Values(word));",
    "            }",
  ),
  javaEdit(
    "WordCount",
    'throw new UnsupportedOperationException("countWords is not written yet");',
    `return lines
            .each(new Fields("line"), new Split(), new Fields("word"))
            .groupBy(new Fields("word"))
            .persistentAggregate(state, new Count(), new Fields("count"))
            .newValuesStream();`,
  ),
];
const makeOpaque = javaEdit(
  "WordCount",
  "NonTransactionalMap.build(CheckpointMap.ofCounts(file))",
  "OpaqueMap.build(CheckpointMap.ofOpaqueValues(file))",
);
const writeAheadLog = javaEdit(
  "Points",
  'throw new UnsupportedOperationException("addBatch is not written yet");',
  `java.util.function.ToLongFunction<String> read = key -> database.get(key).length == 0 ? 0 : database.get(key)[0];
        if (read.applyAsLong("#done") == txid) return;
        for (int i = 0; i < purchases.size(); i++) database.put("#log" + i, txid, purchases.get(i).getLong(1));
        for (TridentTuple p : purchases) database.put(p.getString(0), read.applyAsLong(p.getString(0)) + p.getLong(1));
        database.put("#done", txid);`,
);

export const inJava: JavaParts = {
  submissions: [
    { steps: ["most"], topology: "most", args: [".", "Most", "1"] },
    { steps: ["least"], topology: "least", args: [".", "Least", "1"] },
    { steps: ["trident"], topology: "once", args: [".", "Once", "1"] },
    { steps: ["once"], topology: "once", args: [".", "Once", "20"] },
  ],
  edits: [...writeCount, makeOpaque],
  mistakes: {
    once: [
      {
        name: "does not resubmit the topology",
        actions: [makeOpaque],
        fails: { reason: "wrong-count", values: [8800] },
      },
    ],
    exercise: [
      {
        name: "writes a log first and marks the batch as done last",
        actions: [writeAheadLog],
        fails: { reason: ["wrong-points", "in-first-batch", "replay-counted"] },
        holdMs: 0,
      },
      {
        name: "remembers the saved rows in a static variable",
        actions: [
          { install: "java/exercise" },
          javaEdit("Points", "class Points {", "class Points {\nstatic Map<String, Long> saved = new HashMap<>();"),
          javaEdit(
            "Points",
            "long[] row =",
            "if (Long.valueOf(txid).equals(saved.put(customer, txid))) return;\nlong[] row =",
          ),
          javaEdit("Points", " if (row[1] != txid)", ""),
        ],
        fails: "relies-on-memory",
        holdMs: 0,
      },
    ],
  },
  solutions: {
    most: [["submit", ".", "Most", "1"]],
    least: [["submit", ".", "Least", "1"]],
    trident: [...writeCount, ["submit", ".", "Once", "1"]],
    once: [makeOpaque, ["submit", ".", "Once", "20", "--replace"]],
    exercise: [{ install: "java/exercise" }],
  },
  steps: { exercise: { check: createPointsCheck([".", "PointsDriver"], ". PointsTopology") } },
};
