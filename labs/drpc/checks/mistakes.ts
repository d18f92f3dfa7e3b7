/** The half-right answers that students give in the DRPC lab. `lab verify` checks that each one fails. */
import type { Action, Mistakes } from "storm-lab/lab";
import { divide, edit, edits, submitReach, submitSlow, submitWinner } from "./edits.ts";

/** Java workers need minutes to start on a busy machine. */
const callReach: Action = ["drpc", "call", "reach", "http://baidu.com", "--timeout", "600"];
const answerWith = (value: string) => edit("exclaim-bolt.ts", 'tuple.getString(1) + "!"', value);
const editExercise = (from: string, to: string): Action[] => [
  { install: "exercise" },
  edit("winner-topology.ts", from, to),
  submitWinner,
];

export const mistakes: Mistakes = {
  here: [
    {
      name: "puts the exclamation mark first",
      actions: [...edits.here, answerWith('"!" + tuple.getString(1)')],
      fails: { reason: "wrong-result", values: [": !hello"] },
    },
  ],
  answer: [
    {
      name: 'always returns "hello!"',
      actions: [answerWith('"hello!"'), ["submit", "exclamation.ts", "exclamation-drpc"]],
      fails: "argument-ignored",
      undo: [["kill", "exclamation-drpc", "-w", "0"]],
    },
  ],
  batch: [
    {
      name: "counts tuples instead of people",
      actions: [...edits.batch, edit("partial-uniquer.ts", "tuple.getNumber(1)", "this.followers.size"), submitReach],
      fails: "counted-tuples",
    },
  ],
  client: [
    {
      name: "ignores the argument",
      actions: [...edits.client, edit("ask.ts", '"reach", url', '"reach", "http://baidu.com"')],
      fails: { reason: "wrong-result", values: [8340] },
    },
  ],
  shared: [
    {
      name: "never clears the set",
      actions: [...edits.shared.slice(0, -1), submitSlow],
      fails: "stale-set",
    },
  ],
  parts: [{ name: "keeps the shared set", actions: [...divide, submitSlow], fails: "shared-set" }],
  once: [
    {
      name: "groups by the request ID alone",
      actions: [...edits.once, edit("reach-topology.ts", ', "follower"', ""), submitReach],
      fails: "single-task-per-call",
    },
  ],
  exercise: [
    {
      name: "shuffles the votes",
      actions: editExercise('fieldsGrouping(["id", "vote"])', "shuffleGrouping()"),
      fails: { reason: "partial-count", values: ["shuffle"] },
    },
    {
      name: "keeps the votes of all calls in one map",
      actions: editExercise(
        "private readonly votes = new Map<string, number>();",
        "static all = new Map();\n  get votes() { return FindLeader.all; }",
      ),
      fails: "excess-votes",
    },
  ],
  kill: [
    {
      name: "kills the workers while no call is in progress",
      actions: [["fault", "kill", "worker"]],
      fails: "no-call-affected",
      // A successful call shows that the workers have restarted.
      undo: [callReach],
      resetsStep: true,
    },
  ],
};
