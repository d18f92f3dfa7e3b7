/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */

import { type Action, listPartMistakes, type Mistakes } from "storm-lab/lab";
import { part } from "./part.ts";

const hashOnly: Action = {
  edit: "grouping.ts",
  from: "table.get(word) ?? buckets[hash(word) % 100] ?? 0",
  to: "hash(word) % tasks",
};

export const mistakes: Mistakes = {
  fields: [
    {
      name: "runs the topology locally instead of on the cluster",
      actions: [["local", "topology.ts"]],
      fails: { reason: "not-running", values: ["skew"] },
    },
  ],
  ...listPartMistakes(part),
  real: [
    {
      name: 'submits the code from step "rare"',
      actions: [["kill", "skew", "-w", "0"], hashOnly, ["submit", "topology.ts"]],
      fails: "uneven",
    },
  ],
};
