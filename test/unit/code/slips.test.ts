import assert from "node:assert/strict";
import { it } from "node:test";
import { slipHint } from "../../../src/code/errors/slips.ts";

it("a call of one of Storm's Java methods gets a hint with the form that works here", () => {
  const hintFor = (call: string) => slipHint(new TypeError(`${call} is not a function`))?.en;
  assert.equal(hintFor("context.getThisComponentId"), "write context.thisComponentId for Storm's getThisComponentId()");
  assert.equal(hintFor("context.getThisTaskIndex"), "write context.thisTaskIndex for Storm's getThisTaskIndex()");
  assert.equal(hintFor("this.words.inc"), "write counter.increment() for Storm's inc()");
  assert.equal(hintFor("input.getLongByField"), "write tuple.getNumberByField(field) for Storm's getLongByField()");
  assert.equal(hintFor("this.ownMethod"), undefined);
});
