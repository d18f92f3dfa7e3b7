/** Tests which lines of a stack belong to the user, and whose code has caused an error. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { StormLabError, verbatim } from "../../../../src/platform/base/index.ts";
import { findErrorOrigin, listUserFrames } from "../../../../src/storm/user-code/index.ts";

const program = new URL("../../../../src/", import.meta.url).href;
const ours = `at TaskRunner.turn (${program}executor/runner.ts:10:5)`;
const userFrame = "at Bolt.execute (file:///lab/topology.ts:13:11)";
const packaged = "at parse (/lab/node_modules/parser/index.js:1:1)";
const nodes = [
  "at listOnTimeout (node:internal/timers:685:17)",
  "at TCPConnectWrap.afterConnect [as oncomplete] (node:net:1637:16)",
  "at async node:internal/modules/run_main:1:1",
  "at async Promise.all (index 0)",
  "at Array.map (<anonymous>)",
  "at <anonymous>",
  "at Array.forEach (native)",
];

function withStack(frames: readonly string[], error: Error = new Error("odd")): Error {
  error.stack = ["Error: odd", ...frames.map((frame) => `    ${frame}`)].join("\n");
  return error;
}

describe("the stack frames of user code", () => {
  it("exclude those of storm-lab, of Node and of JavaScript's built-ins", () => {
    assert.deepEqual(listUserFrames(withStack([...nodes, userFrame, ours, packaged])), [userFrame, packaged]);
    for (const none of [new Error("odd"), "odd", null]) {
      if (none instanceof Error) delete none.stack;
      assert.deepEqual(listUserFrames(none), []);
    }
  });
});

describe("an error", () => {
  const createError = () =>
    new StormLabError({ code: "SL-USAGE", what: verbatim("w"), why: verbatim("y"), hint: verbatim("h") });
  const cases: ReadonlyArray<readonly [what: string, error: unknown, by: ReturnType<typeof findErrorOrigin>]> = [
    ["is the user's if user code is on top", withStack([...nodes, userFrame, ours]), "user-code"],
    ["is the user's if user code called a package", withStack([packaged, userFrame, ours]), "user-code"],
    ["is storm-lab's if its code is on top", withStack([ours, userFrame]), "storm-lab"],
    ["is storm-lab's if its code called a package", withStack([packaged, ours, userFrame]), "storm-lab"],
    ["is the user's if it rejects a user's call", withStack([ours, userFrame, ours], createError()), "user-code"],
    ["is storm-lab's if no user code is involved", withStack([ours, ...nodes], createError()), "storm-lab"],
    ["has no origin if only Node and packages are on the stack", withStack([...nodes, packaged]), null],
    ["has no origin if it has no stack", "odd", null],
  ];
  for (const [what, error, by] of cases) it(what, () => assert.equal(findErrorOrigin(error), by));
});
