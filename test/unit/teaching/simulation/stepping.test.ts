/** Tests how a step-by-step simulation describes each step, and how the choices are saved. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { readRecord, recordText } from "../../../../src/teaching/simulation/index.ts";
import { findXorIds } from "../../../../src/teaching/simulation/stepping/ack-events.ts";
import { Mailbox } from "../../../../src/teaching/simulation/stepping/mailbox.ts";

describe("the ids in an XOR", () => {
  it("are recovered: none for zero, and null if no subset matches", () => {
    const ids = ["00000000000000f1", "bbdf4509a71165e4", "617bdc22266e1c5f"];
    assert.deepEqual(findXorIds("bbdf4509a7116515", ids), ids.slice(0, 2));
    assert.deepEqual(findXorIds("0000000000000000", ids), []);
    assert.equal(findXorIds("0000000000000001", ids), null);
  });
});

describe("a file of steps", () => {
  it("round-trips, ignoring comments and blank lines", () => {
    const record = { scene: "election", seed: 7, choices: ["deliver zk3 zk1", "wait"] } as const;
    const text = recordText(record);
    assert.equal(text, "storm-lab simulate --step election --seed 7\ndeliver zk3 zk1\nwait\n");
    assert.deepEqual(readRecord(text.replace("wait", "\n# now\r\n  wait "), "mine", "election"), record);
  });

  it("is rejected if its header is missing, invalid or for another scene", () => {
    const others = [
      "",
      "# nothing",
      "simulate",
      "storm-lab simulate --step ack --seed 1",
      "storm-lab simulate --step election --seed x",
    ];
    for (const text of others)
      assert.throws(() => readRecord(text, "notes.txt", "election"), { code: "SL-STEP-RECORD" }, text);
  });
});

describe("a mailbox", () => {
  it("offers only the oldest message of each sender and receiver pair", () => {
    const mailbox = new Mailbox<number>();
    const createEnvelope = (from: string, to: string, payload: number) => ({
      from,
      to,
      payload,
      deliver() {},
      drop() {},
    });
    for (const [index, route] of ["ab", "ab", "ba", "ac"].entries())
      mailbox.put(createEnvelope(route[0] ?? "", route[1] ?? "", index));
    assert.deepEqual(
      mailbox.first.map(({ payload }) => payload),
      [0, 2, 3],
    );
    mailbox.withdraw(({ payload }) => payload === 0);
    assert.deepEqual(
      mailbox.first.map(({ payload }) => payload),
      [1, 2, 3],
    );
  });
});
