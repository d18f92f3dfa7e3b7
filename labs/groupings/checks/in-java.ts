/** The Java variant of this lab. */
import { type Action, addJavaLines, type JavaParts, javaEdit } from "storm-lab/lab";
import { createRevenueCheck } from "./revenue.ts";

const submit = ["submit", ".", "FruitTopology"];
const again: Action = [...submit, "--replace"];
const addBolt = (name: string, tasks: number, grouping: string) =>
  javaEdit(
    "FruitTopology",
    "\n\n        Config conf",
    `\n        builder.setBolt("${name}", new BasketBolt(), ${tasks}).${grouping};\n\n        Config conf`,
  );

const near = [
  addBolt("near", 4, 'localOrShuffleGrouping("fruits")'),
  addJavaLines("FruitTopology", "new Config();", '        conf.put("topology.disable.loadaware.messaging", true);'),
];
const fields = addBolt("by-kind", 4, 'fieldsGrouping("fruits", new Fields("kind"))');
const all = addBolt("everybody", 4, 'allGrouping("fruits")');
const global = addBolt("one-place", 4, 'globalGrouping("fruits")');
const stream = [
  javaEdit(
    "FruitSpout",
    "collector.emit(",
    'if (number % 10 == 0) collector.emit("rotten", new Values(kind, number));\n        else collector.emit(',
  ),
  addJavaLines("FruitSpout", '"number"));', '        declarer.declareStream("rotten", new Fields("kind", "number"));'),
  addBolt("bin", 2, 'shuffleGrouping("fruits", "rotten")'),
];

export const inJava: JavaParts = {
  submissions: [
    { steps: ["shuffle", "near", "fields", "all", "stream"], topology: "groupings", args: [".", "FruitTopology"] },
  ],
  edits: [...near, fields, all, global, ...stream],
  mistakes: {
    exercise: [
      {
        name: "shuffles the prices",
        actions: [{ install: "java/exercise" }, javaEdit("RevenueTopology", "allGrouping", "shuffleGrouping")],
        fails: { reason: "SL-JAVA-MISTAKE", values: ["RevenueTopology.java", "NullPointerException"] },
        holdMs: 0,
      },
    ],
  },
  solutions: {
    shuffle: [submit],
    near: [...near, again],
    fields: [fields, again],
    all: [all, global, again],
    stream: [...stream, again],
    exercise: [{ install: "java/exercise" }],
  },
  steps: { exercise: { check: createRevenueCheck(".", "RevenueTopology") } },
};
