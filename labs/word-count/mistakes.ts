/** The half-right answers that students give in lab 2. `lab verify` proves that each one fails. */
import type { Act, Mistake, Mistakes } from "../engine/index.ts";

const kill: Act = ["kill", "wordcount2", "-w", "0"];
const submit = (file: string): Act => ["submit", "driver.ts", "cluster", "--input", file];
const editTopology = (from: string, to: string): Act => ({ edit: "topology.ts", from, to });
const oneSpout = editTopology("(path), 2)", "(path), 1)");
const groupBy = (grouping: string) => editTopology('shuffleGrouping("splitbolt")', grouping);
const noAnchor = { edit: "split-bolt.ts", from: "emit(tuple, [word, 1])", to: "emit([word, 1])" };
const noWordAck = { edit: "count-bolt.ts", from: "this.collector.ack(tuple);", to: "" };
const lineAck = "    this.collector.ack(tuple);\n";
const noLineAck = { edit: "split-bolt.ts", from: `${lineAck}  }\n\n  override`, to: "  }\n\n  override" };
const loop = "    for (const word of";
const earlyLineAck = { edit: "split-bolt.ts", from: loop, to: lineAck + loop };

export const mistakes: Mistakes = {
  missing: [
    { name: "names a file that exists", acts: [submit("sample.txt")], fails: /without an error$/, undo: [kill] },
  ],
  count: [{ name: "misspells the file", acts: [kill, submit("sample")], fails: /^0 different words/ }],
  log: { none: "the student only reads a log" },
  once: [
    resubmit("gives the counter one task", /^118 words/, editTopology("WordCountBolt(), 2)", "WordCountBolt(), 1)")),
    resubmit("halves the counts", /^59 words .* read 16 times/, {
      edit: "word-count-bolt.ts",
      from: "+ num)",
      to: "+ num / 2)",
    }),
  ],
  together: [
    resubmit("groups by num", /one task counts all/, oneSpout, groupBy('fieldsGrouping("splitbolt", ["num"])')),
    resubmit("groups globally", /one task counts all/, oneSpout, groupBy('globalGrouping("splitbolt")')),
    resubmit(
      "groups the lines",
      /^[1-9]\d* of 47 words .* SHUFFLE$/,
      editTopology('shuffleGrouping("readfilesspout")', 'fieldsGrouping("readfilesspout", ["line"])'),
    ),
  ],
  acked: [
    resubmit("anchors no word", /^8 of 8 .* not anchored/, "solution", noAnchor),
    resubmit("acks no word", /^0 of 8 lines acked, .* 8 waiting/, "solution", noWordAck),
    resubmit("acks no line", /^0 of 8 lines acked, .* 8 waiting/, "solution", noLineAck),
    resubmit("neither anchors nor acks words", /^8 of 8 .* has acked no tuple/, "solution", noAnchor, noWordAck),
    {
      // The bolt dies of this, so the spout's numbers take a moment longer to settle.
      ...resubmit("acks the line before its words", /^0 of 8 lines acked/, "solution", noLineAck, earlyLineAck),
      holdMs: 3000,
    },
  ],
};

function resubmit(name: string, fails: RegExp, ...edits: readonly Act[]): Mistake {
  return { name, acts: [kill, ...edits, submit("sample.txt")], fails };
}
