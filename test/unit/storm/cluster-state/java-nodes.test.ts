import assert from "node:assert/strict";
import { it } from "node:test";
import { explainNoJava, findOldestJava } from "../../../../src/storm/cluster-state/index.ts";

const node = (hostname: string, version?: string) => ({
  time_secs: 1,
  hostname,
  scheduler_meta: new Map(version === undefined ? [] : [["storm-lab.java.version", version]]),
});

it("a cluster's oldest Java is the oldest among the nodes that can run Java workers", () => {
  assert.equal(findOldestJava(new Map(["21", "11", "17"].map((version) => [version, node("a", version)]))), 17);
  assert.equal(findOldestJava(new Map([["a", node("a")]])), null);
});

it("a cluster lacks Java when none of its nodes has a new enough one", () => {
  const lacking = [node("a"), node("b", "11")].map((info) => [info.hostname, info] as const);
  assert.equal(explainNoJava(new Map(lacking)), "a: none, b: Java 11");
  assert.equal(explainNoJava(new Map([...lacking, ["c", node("c", "17")]])), null);
  assert.equal(explainNoJava(new Map()), null, "its supervisors are still to come");
});
