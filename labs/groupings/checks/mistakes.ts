/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Action, ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";

const kill: Action = ["kill", "groupings", "-w", "0"];
const submit: Action = ["submit", "topology.ts"];
const conf = "  const conf =";
const addEverybody = addBolt(4, 'allGrouping("fruits")', "everybody");

export const mistakes: Mistakes = {
  shuffle: [
    {
      name: "runs the topology locally instead of on the cluster",
      actions: [["local", "topology.ts"]],
      fails: { reason: "not-running", values: ["groupings"] },
    },
  ],
  near: [
    resubmitWith(
      "forgets to disable load-aware messaging",
      "load-aware",
      addBolt(4, 'localOrShuffleGrouping("fruits")'),
    ),
    resubmitWith(
      "changes the first bolt instead of adding one",
      { reason: "missing-grouping", values: ["shuffle"] },
      {
        edit: "topology.ts",
        from: "shuffleGrouping",
        to: "localOrShuffleGrouping",
      },
    ),
  ],
  fields: [
    resubmitWith(
      'also groups by the "number" field',
      "wrong-fields",
      addBolt(4, 'fieldsGrouping("fruits", ["kind", "number"])'),
    ),
    resubmitWith("gives the bolt only one task", "single-task", addBolt(1, 'fieldsGrouping("fruits", ["kind"])')),
  ],
  all: [
    resubmitWith(
      "uses global grouping instead of all grouping",
      { reason: "missing-grouping", values: ["all"] },
      addBolt(4, 'globalGrouping("fruits")'),
    ),
    resubmitWith("gives the bolt only one task", "single-task", addBolt(1, 'allGrouping("fruits")')),
    resubmitWith(
      "gives the second bolt only one task",
      "single-task",
      addEverybody,
      addBolt(1, 'shuffleGrouping("fruits")'),
    ),
    resubmitWith(
      "relies on localOrShuffle staying in one worker",
      "local-by-chance",
      addEverybody,
      addBolt(2, 'localOrShuffleGrouping("fruits")'),
    ),
  ],
  stream: [
    resubmitWith(
      "subscribes to the default stream",
      { reason: "default-stream-only", values: ["rotten (10)"] },
      "solution",
      {
        edit: "topology.ts",
        from: '"fruits", "rotten"',
        to: '"fruits"',
      },
    ),
    resubmitWith("forgets the else branch", "both-streams", "solution", {
      edit: "fruit-spout.ts",
      from: "else ",
      to: "",
    }),
  ],
  exercise: [
    editExercise("shuffles the prices", "total-too-low", "allGrouping", "shuffleGrouping"),
    editExercise(
      "groups the sales by kind",
      [
        { reason: "split-city", values: [2] },
        { reason: "split-city", values: [3] },
      ],
      '["city"]',
      '["kind"]',
    ),
  ],
};

function editExercise(name: string, fails: ExpectedFailure, from: string, to: string): Mistake {
  return { name, actions: [{ install: "exercise" }, { edit: "revenue-topology.ts", from, to }], fails, holdMs: 0 };
}

function addBolt(tasks: number, grouping: string, name = "mine"): Action {
  return {
    edit: "topology.ts",
    from: conf,
    to: `  builder.setBolt("${name}", new BasketBolt(), ${tasks}).${grouping};\n${conf}`,
  };
}

function resubmitWith(name: string, fails: ExpectedFailure, ...edits: readonly Action[]): Mistake {
  return { name, actions: [kill, ...edits, submit], fails };
}
