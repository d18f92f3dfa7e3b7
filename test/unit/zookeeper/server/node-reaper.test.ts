/** Tests which containers and TTL nodes may be deleted, and that they are. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/base/index.ts";
import { opCode, type TxnOf } from "../../../../src/wire/zookeeper/index.ts";
import { reapable, reapNodes } from "../../../../src/zookeeper/server/requests/node-reaper.ts";
import { DataTree } from "../../../../src/zookeeper/server/tree/data-tree.ts";
import { createTxn, deleteTxn, proposalOf, setDataTxn } from "./proposals.ts";

function special(path: string, type: number, ttlMs = 0): TxnOf<"create"> {
  return { ...(createTxn(path) as TxnOf<"create">), type, ttlMs };
}

/** The nodes are made at 1001 ms and later. See `proposalOf`. */
function treeWithBoth(): DataTree {
  const tree = new DataTree();
  tree.apply(proposalOf(1, special("/c", opCode.createContainer)));
  tree.apply(proposalOf(2, special("/t", opCode.createTtl, 5000)));
  return tree;
}

describe("a znode that the reaper may delete", () => {
  it("is a container that had a child and has none", () => {
    const tree = treeWithBoth();
    assert.deepEqual([...reapable(tree, 2000)], [], "it never had a child");
    tree.apply(proposalOf(3, createTxn("/c/child")));
    assert.deepEqual([...reapable(tree, 2000)], []);
    tree.apply(proposalOf(4, deleteTxn("/c/child")));
    assert.deepEqual([...reapable(tree, 2000)], ["/c"]);
  });

  it("is a TTL znode without children that was not modified within its TTL", () => {
    const tree = treeWithBoth();
    assert.deepEqual([...reapable(tree, 6002)], []);
    assert.deepEqual([...reapable(tree, 6003)], ["/t"]);
    tree.apply(proposalOf(3, setDataTxn("/t", "x", 1)));
    assert.deepEqual([...reapable(tree, 6003)], []);
    tree.apply(proposalOf(4, createTxn("/t/child")));
    assert.deepEqual([...reapable(tree, 60_000)], []);
  });
});

describe("the reaper", () => {
  it("requests deletions at each check, within its rate limit, until it is cancelled", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "zk" });
    const tree = new DataTree();
    for (let zxid = 1; zxid <= 30; zxid += 3) {
      tree.apply(proposalOf(zxid, special(`/c${zxid}`, opCode.createContainer)));
      tree.apply(proposalOf(zxid + 1, createTxn(`/c${zxid}/x`)));
      tree.apply(proposalOf(zxid + 2, deleteTxn(`/c${zxid}/x`)));
    }
    const asked: number[] = [];
    const reaper = reapNodes(runtime, tree, { checkMs: 30_000, perMinute: 8 }, ({ type }) => asked.push(type));
    await world.run({ forMs: 31_000 });
    assert.deepEqual(asked, new Array(4).fill(opCode.deleteContainer));
    reaper.cancel();
    await world.run({ forMs: 100_000 });
    assert.equal(asked.length, 4);
  });
});
