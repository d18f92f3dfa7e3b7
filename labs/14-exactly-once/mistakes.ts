/** The half-right answers that students give in lab 14. `lab verify` proves that each one fails. */
import type { Action, Mistakes } from "storm-lab/lab";

const kill = (name: string): Action => ["kill", name, "-w", "0"];

export const mistakes: Mistakes = {
  most: [
    {
      name: "submits the other file",
      actions: [["submit", "least.ts", "9"]],
      fails: /^no topology most/,
      undo: [kill("least")],
    },
  ],
  least: [
    {
      name: "submits the other file",
      actions: [["submit", "once.ts", "9"]],
      fails: /^no topology least/,
      undo: [kill("once")],
    },
  ],
  once: [{ name: "does not submit again", actions: ["solution"], fails: /8800 words counted/ }],
  together: [
    {
      name: "compares different runs",
      actions: [["submit", "most.ts", "1"]],
      fails: /^these are different runs: most 1, least 1, once 2/,
      undo: [kill("most")],
    },
  ],
};
