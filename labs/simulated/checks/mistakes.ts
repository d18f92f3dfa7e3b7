/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */

import type { ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";
import { formatCopyCommand } from "storm-lab/lab";
import { createAccidentAction } from "./accident.ts";

export const mistakes: Mistakes = {
  elect: [
    editSteps(
      "stops before all servers are serving clients",
      "too-few-serving",
      "election.steps",
      "wait\nwait\nwait\nwait\n",
      "",
    ),
  ],
  upset: [
    {
      name: "kills both other servers",
      actions: [
        { write: "upset.steps", text: "storm-lab simulate --step election --seed 3\nkill zk2\nkill zk3\nwait\nwait\n" },
      ],
      fails: { reason: "too-few-serving", values: ["zk1: LOOKING", "zk2: down", "zk3: down"] },
      holdMs: 0,
    },
    {
      name: "lets another server win",
      actions: ["solution", { shell: formatCopyCommand("election.steps", "upset.steps") }],
      fails: { reason: "wrong-leader", values: ["zk1: FOLLOWING"] },
      holdMs: 0,
    },
  ],
  ack: [editSteps("stops when the acker's XOR value reaches 0", "not-acked", "ack.steps", "deliver acker spout\n", "")],
  lose: [
    editSteps(
      "stops before the ack",
      { reason: "not-acked", values: [0, 1] },
      "lost.steps",
      "deliver acker spout\n",
      "",
    ),
    editSteps(
      "drops a word instead of an ack",
      "word-lost",
      "lost.steps",
      "drop split acker\ndeliver split count\ndeliver split count\ndeliver count acker\n",
      "deliver split acker\ndeliver split count\ndrop split count\n",
    ),
  ],
  search: [
    {
      name: "adds the line by hand",
      actions: [{ shell: "echo nimbus2 gains leadership >>found.txt" }],
      fails: "not-a-saved-run",
      holdMs: 0,
    },
  ],
  exercise: [
    {
      name: "drops only acks",
      actions: [createAccidentAction(({ failed }) => ({ hello: failed + 1, storm: failed + 1, failed }))],
      fails: "counted-too-often",
      holdMs: 0,
    },
  ],
};

function editSteps(name: string, fails: ExpectedFailure, edit: string, from: string, to: string): Mistake {
  return { name, actions: ["solution", { edit, from, to }], fails, holdMs: 0 };
}
