/** Tests when container and TTL znodes become eligible for deletion, and that they are deleted. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { opCode, type TxnOf } from "../../../../src/platform/wire/zookeeper/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { listReapable, reapNodes } from "../../../../src/zookeeper/server/requests/node-reaper.ts";
import { DataTree } from "../../../../src/zookeeper/server/tree/data-tree.ts";
import { createProposal, createTxn, deleteTxn, setDataTxn } from "./proposals.ts";

function createSpecialTxn(path: string, type: number, ttlMs = 0): TxnOf<"create"> {
  return { ...(createTxn(path) as TxnOf<"create">), type, ttlMs };
}

/** The nodes are made at 1001 ms and later. See `createProposal`. */
function buildTreeWithBoth(): DataTree {
  const tree = new DataTree();
  tree.apply(createProposal(1, createSpecialTxn("/c", opCode.createContainer)));
  tree.apply(createProposal(2, createSpecialTxn("/t", opCode.createTtl, 5000)));
  return tree;
}

describe("a znode that the reaper may delete", () => {
  it("is a container that had a child and has none", () => {
    const tree = buildTreeWithBoth();
    assert.deepEqual([...listReapable(tree, 2000)], [], "it never had a child");
    tree.apply(createProposal(3, createTxn("/c/child")));
    assert.deepEqual([...listReapable(tree, 2000)], []);
    tree.apply(createProposal(4, deleteTxn("/c/child")));
    assert.deepEqual([...listReapable(tree, 2000)], ["/c"]);
  });

  it("is a TTL znode without children that was not modified within its TTL", () => {
    const tree = buildTreeWithBoth();
    assert.deepEqual([...listReapable(tree, 6002)], []);
    assert.deepEqual([...listReapable(tree, 6003)], ["/t"]);
    tree.apply(createProposal(3, setDataTxn("/t", "x", 1)));
    assert.deepEqual([...listReapable(tree, 6003)], []);
    tree.apply(createProposal(4, createTxn("/t/child")));
    assert.deepEqual([...listReapable(tree, 60_000)], []);
  });
});

describe("the reaper", () => {
  it("requests deletions at each check, within its rate limit, until it is cancelled", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "zk" });
    const tree = new DataTree();
    for (let zxid = 1; zxid <= 30; zxid += 3) {
      tree.apply(createProposal(zxid, createSpecialTxn(`/c${zxid}`, opCode.createContainer)));
      tree.apply(createProposal(zxid + 1, createTxn(`/c${zxid}/x`)));
      tree.apply(createProposal(zxid + 2, deleteTxn(`/c${zxid}/x`)));
    }
    const requestTypes: number[] = [];
    const reaper = reapNodes(runtime, tree, { checkMs: 30_000, perMinute: 8 }, ({ type }) => requestTypes.push(type));
    await world.run({ forMs: 31_000 });
    assert.deepEqual(requestTypes, new Array(4).fill(opCode.deleteContainer));
    reaper.cancel();
    await world.run({ forMs: 100_000 });
    assert.equal(requestTypes.length, 4);
  });
});
