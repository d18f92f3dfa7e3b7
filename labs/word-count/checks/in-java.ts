/** The Java variant of the word count. */
import { addJavaLines, type JavaParts, javaEdit } from "storm-lab/lab";
import { kill } from "./edits.ts";
import { createFaultCheck } from "./faulty-run.ts";
import { boltLines, createFirstCheck, places } from "./first-topology.ts";
import { createSalesCheck } from "./sales.ts";

const submit = ["submit", "--no-wait", ".", "WordCountTopology"];
const faulty = [".", "FaultyTopology"];
const again = [...submit, "--replace"];

const first = [
  addJavaLines(
    "FirstTopology",
    places.emit,
    '            collector.emit(new Values(tuple.getStringByField("sentence").toUpperCase()));',
  ),
  addJavaLines("FirstTopology", places.declare, '            declarer.declare(new Fields("upper"));'),
  addJavaLines("FirstTopology", places.bolts, ...boltLines.map((line) => `        ${line}`)),
];
const once = javaEdit("WordCountTopology", "new ReadFileSpout(file), 2)", "new ReadFileSpout(file), 1)");
const groupingEdits = [
  addJavaLines(
    "WordCountTopology",
    "import org.apache.storm.topology.TopologyBuilder;",
    "import org.apache.storm.tuple.Fields;",
  ),
  javaEdit("WordCountTopology", '.shuffleGrouping("splitbolt")', '.fieldsGrouping("splitbolt", new Fields("word"))'),
];
const lost = javaEdit("FaultyTopology", 'VICTIM = ""', 'VICTIM = "moon"');
const acked = [
  javaEdit("ReadFileSpout", "emit(new Values(line));", "emit(new Values(line), line);"),
  addJavaLines("SplitBolt", "        }", "        collector.ack(tuple);"),
];
const replay = addJavaLines("ReadFileSpout", '"failed: " + id);', "        collector.emit(new Values(id), id);");
const anchored = javaEdit("SplitBolt", 'emit(new Values(word, "1"));', 'emit(tuple, new Values(word, "1"));');
const byNum = javaEdit("WordCountTopology", 'new Fields("word")', 'new Fields("num")');

export const inJava: JavaParts = {
  submissions: [{ steps: ["once", "together"], topology: "wordcount2", args: [".", "WordCountTopology"] }],
  edits: [...first, once, ...groupingEdits, lost, ...acked, replay, anchored],
  mistakes: {
    acked: [
      {
        name: "forgets the ack",
        actions: acked.slice(0, 1),
        fails: [
          { reason: "run-exception", values: ["SplitBolt.java", "SplitBolt", "split", 7] },
          { reason: "run-warning", values: ["SplitBolt.java", "SplitBolt", "split", 7] },
          { reason: "run-fatal", values: ["SplitBolt.java", "SplitBolt", "split", 7] },
        ],
        holdMs: 0,
      },
    ],
    together: [
      {
        name: 'groups by the "num" field',
        actions: [...groupingEdits, byNum, again],
        fails: { reason: "single-task", values: [0, 47] },
      },
    ],
  },
  solutions: {
    first,
    missing: [[...submit, "/stormdata/wordcount.txt"]],
    count: [kill, submit],
    once: [once, again],
    together: [...groupingEdits, again],
    lost: [lost],
    acked,
    replay: [replay],
    anchored: [anchored],
    exercise: [{ install: "java/exercise" }],
  },
  steps: {
    first: { check: createFirstCheck(".", "FirstTopology") },
    lost: { check: createFaultCheck("lost", ...faulty) },
    acked: { check: createFaultCheck("acked", ...faulty) },
    replay: { check: createFaultCheck("replay", ...faulty) },
    anchored: { check: createFaultCheck("anchored", ...faulty, "word") },
    exercise: { check: createSalesCheck(".", "SalesTopology") },
  },
};
