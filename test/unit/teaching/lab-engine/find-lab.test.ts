import assert from "node:assert/strict";
import { it } from "node:test";
import { findLabAt, type Progress } from "../../../../src/teaching/lab-engine/index.ts";

it("a command applies to the unfinished lab of the working folder, or else to the lab started last", () => {
  const labs = new Map([
    ["one", { folder: "/s/lab-1", finishedMs: 5 }],
    ["two", { folder: "/s/lab-2", finishedMs: null }],
    ["inner", { folder: "/s/lab-2/lab-3", finishedMs: null }],
    ["sixteen", { folder: "/s/lab-16", finishedMs: null }],
  ]);
  const findLab = (current: string, directory: string) =>
    findLabAt({ current, labs } as unknown as Progress, directory);
  assert.equal(findLab("sixteen", "/s/lab-2/src"), "two");
  assert.equal(findLab("sixteen", "/s/lab-2/lab-3"), "inner");
  for (const directory of ["/s", "/s/lab-1", "/s/lab-20", "/elsewhere"])
    assert.equal(findLab("sixteen", directory), "sixteen");
  assert.equal(findLab("inner", "/s/lab-2"), "inner");
});
