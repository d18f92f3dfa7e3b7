/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */

import { type Action, listPartMistakes, type Mistakes } from "storm-lab/lab";
import { part } from "./part.ts";

const skipReplay: Action = {
  edit: "sink.ts",
  from: "const before = old.txid === batch.txid ? old.before : old.count;",
  to: "if (old.txid === batch.txid) continue;\n    const before = old.count;",
};

export const mistakes: Mistakes = {
  ...listPartMistakes(part),
  real: [
    {
      name: 'submits the code from step "crashes"',
      actions: [["kill", "sink", "-w", "0"], "solution", skipReplay, ["submit", "topology.ts"]],
      fails: { reason: "wrong-counts", values: [2] },
    },
  ],
};
