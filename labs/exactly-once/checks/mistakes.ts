/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Action, ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";
import { editWordCount, makeOpaque, writeSplit, writeStream } from "./edits.ts";

const kill = (name: string): Action => ["kill", name, "-w", "0"];

export const mistakes: Mistakes = {
  most: [
    {
      name: "submits the wrong file",
      actions: [["submit", "least.ts", "9"]],
      fails: { reason: "not-running", values: ["most"] },
      undo: [kill("least")],
    },
  ],
  least: [
    {
      name: "resubmits the first file",
      actions: [["submit", "most.ts", "9", "--replace"]],
      fails: { reason: "not-running", values: ["least"] },
      undo: [kill("most")],
    },
  ],
  trident: [
    {
      name: "emits only the first word",
      actions: [
        writeSplit,
        editWordCount('.split(" ")', '.split(" ", 1)'),
        writeStream,
        ["submit", "once.ts", "9", "--fresh"],
      ],
      fails: { reason: ["wrong-count", "one-word-per-line"], values: ["once", 2000] },
      undo: [kill("once")],
    },
  ],
  once: [
    { name: "does not resubmit the topology", actions: [makeOpaque], fails: { reason: "wrong-count", values: [8800] } },
  ],
  exercise: [
    editPoints(
      "adds every batch, including replays",
      { reason: ["wrong-points", "in-first-batch", "replay-counted"] },
      ["if (lastTxid !== txid) ", ""],
    ),
    editPoints(
      "saves the txid in a separate row",
      { reason: ["wrong-points", "in-first-batch", "replay-counted"] },
      ["lastTxid !== txid", 'database.get("last")[0] !== txid'],
      ["sum, txid);\n    }", 'sum);\n    }\n    database.put("last", txid);'],
    ),
    editPoints(
      "remembers the saved rows in a module-level variable",
      "relies-on-memory",
      ["export class", "const saved = new Set<string>();\nexport class"],
      ["if (lastTxid !== txid) ", "if (saved.has(customer + txid)) continue;\nsaved.add(customer + txid);\n"],
    ),
  ],
};

function editPoints(
  name: string,
  fails: ExpectedFailure,
  ...edits: readonly (readonly [from: string, to: string])[]
): Mistake {
  const actions = edits.map(([from, to]) => ({ edit: "points.ts", from, to }));
  return { name, actions: [{ install: "exercise" }, ...actions], fails, holdMs: 0 };
}
