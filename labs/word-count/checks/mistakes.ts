/** The half-right answers that students give in the word count. `lab verify` checks that each one fails. */
import type { Action, ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";
import { edit, kill, repairs, replace, submit } from "./edits.ts";
import { editFirst, firstEdits } from "./first-topology.ts";

const editTopology = (from: string, to: string) => edit("topology.ts", from, to);
const groupBy = (grouping: string) => editTopology('shuffleGrouping("splitbolt")', grouping);
const lineAck = "    this.collector.ack(tuple);\n";
const loop = "    for (const word of";

export const mistakes: Mistakes = {
  first: [
    {
      name: "subscribes both bolts to the spout",
      actions: [...firstEdits, editFirst('shuffleGrouping("upper")', 'shuffleGrouping("sentences")')],
      fails: { reason: "wrong-tuples", values: ["hello storm"] },
    },
  ],
  missing: [{ name: "does not specify a file", actions: [submit], fails: "no-error", undo: [kill] }],
  count: [
    {
      name: "specifies another missing file",
      actions: [kill, [...submit, "--input", "sample"]],
      fails: "nothing-counted",
    },
  ],
  once: [
    resubmitWith(
      "gives the counting bolt only one task",
      { reason: "wrong-count", values: [118] },
      editTopology("WordCountBolt(), 2)", "WordCountBolt(), 1)"),
    ),
    resubmitWith(
      "halves the counts",
      { reason: "wrong-line-count", values: [59, 16, 8] },
      {
        edit: "word-count-bolt.ts",
        from: "+ num)",
        to: "+ num / 2)",
      },
    ),
  ],
  together: [
    resubmitWith('groups by the "num" field', "single-task", groupBy('fieldsGrouping("splitbolt", ["num"])')),
    resubmitWith("uses global grouping", "single-task", groupBy('globalGrouping("splitbolt")')),
    resubmitWith(
      "groups the lines instead of the words",
      { reason: "split-words", values: [47, "SHUFFLE"] },
      editTopology('shuffleGrouping("readfilesspout")', 'fieldsGrouping("readfilesspout", ["line"])'),
    ),
  ],
  lost: [
    runWith("chooses a word that is not in the text", "nothing-dropped", edit("faulty-topology.ts", '= ""', '= "sun"')),
  ],
  acked: [
    runWith("acks but does not pass a message ID", "missing-message-id", repairs.acked[1]),
    runWith("forgets the ack", { reason: "run-warning", values: ["split", 7] }, repairs.acked[0]),
  ],
  replay: [
    runWith(
      "replays without a message ID",
      { reason: "missing-replay-id", values: [59, 59] },
      ...repairs.replay,
      edit("read-file-spout.ts", "(id), id)", "(id))"),
    ),
  ],
  anchored: [
    runWith(
      "acks the line before emitting its words",
      { reason: "missing-anchor", values: [58, 59] },
      ...repairs.anchored,
      edit("split-bolt.ts", lineAck, ""),
      edit("split-bolt.ts", loop, lineAck + loop),
    ),
  ],
  exercise: [
    runWith(
      "never acks",
      "missing-ack",
      { install: "exercise" },
      edit("sales-topology.ts", "  BaseBasicBolt,", "  BaseBasicBolt, BaseRichBolt,"),
      edit("sales-topology.ts", "TotalBolt extends BaseBasicBolt", "TotalBolt extends BaseRichBolt"),
      // The short timeout only saves time.
      edit("sales-topology.ts", '"sales",', '"sales", conf: { "topology.message.timeout.secs": 1 },'),
    ),
    editExercise(
      "shuffles the sales",
      [
        { reason: "split-city", values: [2] },
        { reason: "split-city", values: [3] },
      ],
      'fieldsGrouping("parse", ["city"])',
      'shuffleGrouping("parse")',
    ),
    editExercise(
      "reads the file twice",
      { reason: "added-repeatedly", values: [2] },
      "Spout(file))",
      "Spout(file), 2)",
    ),
    editExercise("computes all totals in one task", "single-task", "TotalBolt(), 3)", "TotalBolt())"),
    editExercise("counts the sales instead of summing them", "counted-sales", "tuple.getNumber(1)", "1"),
    editExercise("always reads the example file", "missing-city", "Spout(file)", 'Spout("sales.txt")'),
  ],
};

function runWith(name: string, fails: ExpectedFailure, ...actions: readonly Action[]): Mistake {
  return { name, actions, fails, holdMs: 0 };
}

function editExercise(name: string, fails: ExpectedFailure, from: string, to: string): Mistake {
  return runWith(name, fails, { install: "exercise" }, edit("sales-topology.ts", from, to));
}

function resubmitWith(name: string, fails: ExpectedFailure, ...edits: readonly Action[]): Mistake {
  return { name, actions: [...edits, replace], fails };
}
