/** The half-right answers that students give in lab 12. `lab verify` proves that each one fails. */
import type { Act, Mistakes } from "../engine/index.ts";

const submit: Act = ["submit", "topology.ts"];
const kill: Act = ["kill", "python", "-w", "0"];
const splitWith = (to: string): readonly Act[] => [
  kill,
  { edit: "resources/split.py", from: "storm.emit([sentence])", to },
  submit,
];

export const mistakes: Mistakes = {
  run: [
    {
      name: "submits it under another name",
      acts: [["submit", "topology.ts", "--name", "split"]],
      fails: /^no topology python/,
      undo: [["kill", "split", "-w", "0"]],
    },
  ],
  split: [
    { name: "does not submit again", acts: ["solution"], fails: /^counted as one word/ },
    {
      name: "emits only the first word",
      acts: splitWith('storm.emit([sentence.split(" ")[0]])'),
      fails: /^"cow" is not counted/,
    },
    {
      name: "emits each letter",
      acts: splitWith("for word in sentence:\n            storm.emit([word])"),
      fails: /^"the" is not counted/,
    },
  ],
  death: [{ name: "kills the topology", acts: [kill, submit], fails: /^python was submitted again/, resetsStep: true }],
};
