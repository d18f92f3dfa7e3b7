/** The half-right answers that students give in lab 13. `lab verify` proves that each one fails. */
import type { Act, Mistakes } from "../engine/index.ts";

const submit: Act = ["submit", "topology.ts"];
const kill: Act = ["kill", "five-minutes", "-w", "0"];

export const mistakes: Mistakes = {
  ours: [
    {
      name: "submits only the word count",
      acts: [submit],
      fails: /\d+ words counted; exclamation does not answer/,
      undo: [kill],
    },
  ],
  over: [
    { name: "only looks at the plan", acts: [["migrate", "apache-storm", "--dry-run"]], fails: /^engine storm-lab;/ },
  ],
  death: {
    none: "labs 1 and 12 prove the killed topology with the same code; here it would restart Java workers twice",
  },
  calls: [{ name: "calls once", acts: [["drpc", "call", "exclamation", "hello"]], fails: /^1 calls answered/ }],
  back: [
    { name: "only looks at the plan", acts: [["migrate", "storm-lab", "--dry-run"]], fails: /^engine apache-storm;/ },
  ],
};
