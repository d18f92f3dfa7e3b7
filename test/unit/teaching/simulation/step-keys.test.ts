import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Choice } from "../../../../src/teaching/simulation/index.ts";
import { interpretKey } from "../../../../src/teaching/simulation/stepping/pages/step-keys.ts";

const possible: readonly Choice[] = [
  { verb: "deliver", names: ["zk1", "zk2"] },
  { verb: "deliver", names: ["zk2", "zk1"] },
  { verb: "wait", names: [] },
  { verb: "kill", names: ["zk1"] },
  { verb: "kill", names: ["zk2"] },
  { verb: "start", names: ["zk3"] },
];

describe("a key press in a stepped simulation", () => {
  it("takes a step, or prompts for a choice if several steps match", () => {
    const meanings = ["next", "2", "3", "w", "s", "k", "h", "b", "q", "x"].map((key) =>
      interpretKey(key, possible, null),
    );
    assert.deepEqual(meanings, [
      { does: "take", choice: "deliver zk1 zk2" },
      { does: "take", choice: "deliver zk2 zk1" },
      { does: "nothing" },
      { does: "take", choice: "wait" },
      { does: "take", choice: "start zk3" },
      { does: "ask", verb: "kill" },
      { does: "nothing" },
      { does: "back" },
      { does: "quit" },
      { does: "nothing" },
    ]);
  });

  it("at a prompt selects one of the offered choices, or else does nothing", () => {
    assert.deepEqual(interpretKey("2", possible, "kill"), { does: "take", choice: "kill zk2" });
    for (const key of ["3", "next", "q", "\u001b"])
      assert.deepEqual(interpretKey(key, possible, "kill"), { does: "nothing" });
  });
});
