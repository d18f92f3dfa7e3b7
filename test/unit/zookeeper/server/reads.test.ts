/** Tests responses to reads from the in-memory tree, without a server. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { errorCode, JuteReader, JuteWriter, opCode } from "../../../../src/platform/wire/zookeeper/index.ts";
import { parseZooConfig } from "../../../../src/zookeeper/server/config/config.ts";
import { executeRead, type Reader } from "../../../../src/zookeeper/server/requests/reads.ts";
import { DataTree } from "../../../../src/zookeeper/server/tree/data-tree.ts";
import { WatchTable } from "../../../../src/zookeeper/server/tree/watch-table.ts";
import { createProposal, createTxn, encodeMulti } from "./proposals.ts";

const reader: Reader = { sessionId: 1n, ids: [], deliver: () => undefined };

/** Returns the error of a multiRead that reads the same znode `times` times. */
function multiRead(settings: string, times: number): number {
  const tree = new DataTree();
  tree.apply(createProposal(1, createTxn("/a", { data: "0123456789" })));
  const config = parseZooConfig(`dataDir=/data\nclientPort=2181\n${settings}`, "zoo.cfg");
  const context = { runtime: undefined as never, tree, watches: new WatchTable(), skipAcl: false, config };
  const part = new JuteWriter().ustring("/a").boolean(false).flush();
  const body = encodeMulti(Array.from({ length: times }, () => [opCode.getData, part] as const));
  return executeRead(context, opCode.multiRead, reader, new JuteReader(body), new JuteWriter());
}

describe("a multiRead", () => {
  it("is rejected beyond multiRead.maxOps or multiRead.maxResponseBytes", () => {
    assert.equal(multiRead("", 4), errorCode.ok);
    assert.equal(multiRead("multiRead.maxOps=3", 3), errorCode.ok);
    assert.equal(multiRead("multiRead.maxOps=3", 4), errorCode.badArguments);
    assert.equal(multiRead("multiRead.maxResponseBytes=350", 3), errorCode.ok);
    assert.equal(multiRead("multiRead.maxResponseBytes=350", 4), errorCode.badArguments);
  });
});
