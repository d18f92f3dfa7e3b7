import assert from "node:assert/strict";
import { it } from "node:test";
import { inOrder, textPattern } from "../../kit/index.ts";

const slots = { en: '{count|slot} free on "{node}" (now)', zh: "{node} 有 {count} 个空闲 slot" };

it("matches a filled and wrapped template, in either language", () => {
  assert.match('1 slot free\n  on "node2" (now)', textPattern(slots, { count: 1 }));
  assert.match("node2 有 3 个空闲 slot", textPattern(slots, { node: /node\d/ }, "zh"));
});

it("does not match other values or other messages", () => {
  assert.doesNotMatch('12 slots free on "node2" (now)', textPattern(slots, { count: 2 }));
  assert.doesNotMatch('2 slots free on "node3" (now)', textPattern(slots, { node: "node2" }));
  assert.doesNotMatch('2 slots used on "node2" (now)', textPattern(slots));
});

it("rejects a value that would not be checked", () => {
  assert.throws(() => textPattern(slots, { host: "node2" }), /\{host\}/);
});

it("matches parts only in their order", () => {
  assert.match("a.\nb", inOrder("a.", /b/));
  assert.doesNotMatch("b\na.", inOrder("a.", /b/));
});
