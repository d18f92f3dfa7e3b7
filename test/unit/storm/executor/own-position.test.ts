import assert from "node:assert/strict";
import { it } from "node:test";
import { must } from "../../../../src/platform/base/index.ts";
import { OwnPosition } from "../../../../src/storm/executor/own-position.ts";
import { MemoryTransactionalState, type SystemContext, stateKeys } from "../../../../src/storm/topology/index.ts";

it("a restarted spout skips the tuples that a state has counted, unless it has moved on or was submitted again", async () => {
  const transactional = new MemoryTransactionalState();
  const components = [
    { id: "words", conf: {}, inputs: [] },
    { id: "count", conf: { [stateKeys.kind]: "bolt" }, inputs: [{ componentId: "words", streamId: "default" }] },
  ];
  const task = { transactional, components, conf: {}, host: "node1", thisComponentId: "words", thisTaskIndex: 0 };
  const run = async (words: string, topologyId = "wc-1-1") => {
    const context = { ...task, topologyName: "wc", topologyId } as unknown as SystemContext;
    const position = must(OwnPosition.create(context), "a position");
    await position.load();
    const emitted = [...words].filter((word) => position.isNew([word], undefined));
    await position.store();
    return emitted.join("");
  };
  assert.equal(await run("abc"), "abc");
  assert.equal(await run("a"), "");
  assert.equal(await run("abcd"), "d");
  assert.equal(await run("ef"), "ef");
  assert.equal(await run("ef", "wc-2-1"), "ef");
});
