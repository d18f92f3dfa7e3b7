/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Action, Mistakes } from "storm-lab/lab";

const submit: Action = ["submit", "topology.ts"];
const kill: Action = ["kill", "python", "-w", "0"];
const splitWith = (to: string): readonly Action[] => [
  kill,
  { edit: "resources/split.py", from: "storm.emit([sentence])", to },
  submit,
];

export const mistakes: Mistakes = {
  run: [
    {
      name: "submits the topology under another name",
      actions: [["submit", "topology.ts", "--name", "split"]],
      fails: { reason: "not-running", values: ["python"] },
      undo: [["kill", "split", "-w", "0"]],
    },
  ],
  split: [
    { name: "does not resubmit the topology", actions: ["solution"], fails: "not-split" },
    {
      name: "emits only the first word",
      actions: splitWith('storm.emit([sentence.split(" ")[0]])'),
      fails: { reason: "missing-word", values: ['"cow"'] },
    },
    {
      name: "emits each letter",
      actions: splitWith("for word in sentence:\n            storm.emit([word])"),
      fails: { reason: "missing-word", values: ['"the"'] },
    },
  ],
  death: [
    {
      name: "kills the topology instead of the process",
      actions: [kill, submit],
      fails: { reason: "resubmitted", values: ["python"] },
      resetsStep: true,
    },
  ],
};
