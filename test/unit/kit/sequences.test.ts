/** Tests the pure parts of the `sequences` soak: it must generate every case, and accept only what guarantees allow. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { assertEvery } from "../../kit/index.ts";
import { applyCommand, createModel, type Model, parseCommand } from "../../kit/sequences/model.ts";
import { expectExact, judgeState, keys } from "../../kit/sequences/oracle.ts";
import { followAdvice, listAllowedRefusals } from "../../kit/sequences/refusals.ts";
import { formatSequence, parseSequence, selectSequences, shrinkSequence } from "../../kit/sequences/sequence.ts";

const count = (...rounds: number[]) => Object.fromEntries(keys.map((key) => [key, rounds]));

/** The topology has counted round 1 before the steps. */
function play(program: string, steps: string): Model {
  const apply = (model: Model, line: string) => line.split(" ").map(parseCommand).reduce(applyCommand, model);
  const running = apply(createModel(parseSequence(`processes ${program} rows 1`)), "up submit");
  return apply({ ...running, expected: expectExact(count(1), 1) }, steps);
}

describe("the oracle for command sequences", () => {
  const cases: [program: string, steps: string, counted: number[], verdict: string | RegExp][] = [
    ["bolt sqlite", "savepoint", [2, 1], "exact"],
    ["bolt sqlite", "savepoint", [2, 2], /too often: a2/],
    ["bolt sqlite", "kill-9:worker", [1, 2, 2], "at least once"],
    ["bolt sqlite", "kill-9:worker", [1, 1, 2], /too often: a1/],
    ["bolt sqlite", "kill-9:worker", [2, 2], /missing: a1/],
    ["bolt sqlite", "kill-9:nimbus1", [1, 2, 2], /too often/],
    ["bolt sqlite", "savepoint:kill submit", [1, 2, 2], /too often/],
    ["bolt sqlite", "savepoint kill submit:from", [1, 2, 2], /too often/],
    ["bolt sqlite", "down up submit", [1, 1, 2], /too often/],
    ["bolt sqlite", "migrate", [1, 2, 2], /too often/],
    ["bolt redis", "upgrade:accept", [2], /missing/],
    ["trident redis", "kill-9:worker", [1, 2, 2], /too often/],
    ["trident redis", "submit:replace:fresh:accept", [2], /missing/],
    ["bolt memory", "submit:replace", [2], /the total is 6 of 12 lines; missing/],
    ["bolt memory", "submit:replace", [1, 2, 2], /too often/],
    ["bolt memory", "kill submit", [2], /missing/],
    ["bolt memory", "stop start", [2], /missing/],
    ["bolt sqlite", "rebalance", [1, 2, 2], /too often/],
    ["bolt memory", "stop:nimbus1 stop:accept", [2], "accepted loss"],
    ["trident memory", "rebalance", [2], /missing/],
    ["trident memory", "kill-9:worker", [2], "memory lost by kill -9"],
  ];
  for (const [program, steps, rounds, verdict] of cases)
    it(`judges the rounds ${rounds} of ${program} after ${steps}`, () => {
      const judge = () => judgeState(play(program, steps).expected, count(...rounds), 2);
      if (typeof verdict === "string") assert.equal(judge(), verdict);
      else assert.throws(judge, verdict);
    });

  it("expects a line that was lost before the last check to stay missing", () => {
    const expected = expectExact({ ...count(1), c: [] }, 1);
    assert.equal(judgeState(expected, { ...count(1, 2), c: [2] }, 2), "exact");
    assert.throws(() => judgeState(expected, count(1, 2), 2), /too often: c1$/);
  });
});

describe("refused commands in a sequence", () => {
  it("are allowed only with a cause", () => {
    const list = (program: string, steps: string, next: string) =>
      listAllowedRefusals(play(program, steps), parseCommand(next));
    assert.deepEqual(list("bolt memory", "up", "submit:replace"), []);
    assert.deepEqual(list("bolt memory", "up", "stop:supervisor1"), []);
    assert.deepEqual(list("bolt sqlite", "up", "upgrade"), []);
    assert.deepEqual(list("bolt sqlite", "migrate:database", "submit:replace"), []);
    assert.deepEqual(list("bolt sqlite", "savepoint", "submit:replace:from:tasks"), []);
    assert.deepEqual(list("trident sqlite", "up", "submit:replace:tasks"), []);
  });

  it("eventually succeed when the user follows the errors' hints", () => {
    let model = play("trident sqlite", "down");
    const waiting = [parseCommand("submit")];
    const met: string[] = [];
    for (let command = waiting.shift(); command !== undefined && met.length < 10; command = waiting.shift()) {
      const [code] = listAllowedRefusals(model, command);
      if (code === undefined) model = applyCommand(model, command);
      else waiting.push(...followAdvice(model, command, code).next);
      met.push(code ?? command.name);
    }
    assert.deepEqual(met, ["SL-CLUSTER-NONE", "up", "SL-STATE-MISMATCH", "SL-STATE-LOSS", "submit"]);
  });
});

describe("command sequences", () => {
  it("cover each command, and each kind of state in each setup", async () => {
    const all = await selectSequences("1-240");
    assertEvery(all, ({ steps }) => steps.length === 10);
    const names = new Set(all.flatMap(({ steps }) => steps.map((step) => parseCommand(step).name)));
    assert.equal(
      [...names].sort().join(" "),
      "down kill kill-9 migrate rebalance savepoint scale start stop submit up upgrade",
    );
    const states = new Set(all.map(({ part, program }) => [part, program.kind, program.store, program.form].join()));
    assert.equal(states.size, 40);
    assertEvery(all.slice(190, 200), ({ steps }) => steps.includes("migrate") || steps.includes("migrate:database"));
    assert.deepEqual(await selectSequences(all.map(formatSequence).join()), all);
  });

  it("shrink to the steps that a failure needs", async () => {
    const failed = parseSequence("processes bolt sqlite rows 1 upgrade down stop savepoint submit kill");
    const shortest = await shrinkSequence(failed, async ({ steps }) => /down.*submit/.test(steps.join()));
    assert.deepEqual(shortest.steps, ["down", "submit"]);
  });
});
