/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */

import { type Action, listPartMistakes, type Mistakes } from "storm-lab/lab";
import { part } from "./part.ts";

const body = "Record<string, string[]> {\n";
const upWith = (scheduler: string): Action => ["up", "--scheduler", scheduler, "--yes"];

export const mistakes: Mistakes = {
  ...listPartMistakes(part),
  real: [
    {
      name: "does not install the scheduler on nimbus",
      actions: [["submit", "topology.ts", "--name", "placed"]],
      fails: "default-scheduler",
      undo: [["kill", "placed", "-w", "0"]],
    },
  ],
  broken: [
    {
      name: "does not install the changed file on nimbus",
      actions: [{ edit: "scheduler.ts", from: body, to: `${body}  throw new Error("oops");\n` }],
      fails: "scheduler-works",
    },
  ],
  back: [
    {
      name: "only removes the throw statement",
      actions: ["solution"],
      fails: { reason: "custom-scheduler", values: ["scheduler.ts"] },
    },
    { name: 'leaves topology "placed" running', actions: [upWith("default")], fails: "still-running" },
  ],
};
