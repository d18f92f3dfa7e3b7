/** The half-right answers that students give in lab 3. `lab verify` proves that each one fails. */
import type { Act, Mistake, Mistakes } from "../engine/index.ts";

const kill: Act = ["kill", "groupings", "-w", "0"];
const submit: Act = ["submit", "topology.ts"];
const conf = "  const conf =";

export const mistakes: Mistakes = {
  shuffle: [{ name: "runs it without the cluster", acts: [["local", "topology.ts"]], fails: /^no topology groupings/ }],
  near: [
    resubmit(
      "forgets the line for conf",
      /Shuffle stays in one worker/,
      addBolt(4, 'localOrShuffleGrouping("fruits")'),
    ),
    resubmit("changes the first bolt", /^no bolt reads by shuffle/, {
      edit: "topology.ts",
      from: "shuffleGrouping",
      to: "localOrShuffleGrouping",
    }),
  ],
  fields: [
    resubmit(
      "groups by number, too",
      /group by kind alone/,
      addBolt(4, 'fieldsGrouping("fruits", ["kind", "number"])'),
    ),
    resubmit("has one task", /give the bolt 4 tasks/, addBolt(1, 'fieldsGrouping("fruits", ["kind"])')),
  ],
  all: [
    resubmit("takes global for all", /^no bolt reads by all/, addBolt(4, 'globalGrouping("fruits")')),
    resubmit("has one task", /give the bolt 4 tasks/, addBolt(1, 'allGrouping("fruits")')),
  ],
  global: [
    resubmit("has one task", /give the bolt 4 tasks/, addBolt(1, 'shuffleGrouping("fruits")')),
    resubmit("stays in one worker", /in the spout's worker/, addBolt(2, 'localOrShuffleGrouping("fruits")')),
  ],
  stream: [
    resubmit("reads the default stream", /rotten \(10\); bolts read only default/, "solution", {
      edit: "topology.ts",
      from: '"fruits", "rotten"',
      to: '"fruits"',
    }),
    resubmit("forgets the else", /on both streams/, "solution", { edit: "fruit-spout.ts", from: "else ", to: "" }),
  ],
};

function addBolt(tasks: number, grouping: string): Act {
  return {
    edit: "topology.ts",
    from: conf,
    to: `  builder.setBolt("mine", new BasketBolt(), ${tasks}).${grouping};\n${conf}`,
  };
}

function resubmit(name: string, fails: RegExp, ...edits: readonly Act[]): Mistake {
  return { name, acts: [kill, ...edits, submit], fails };
}
