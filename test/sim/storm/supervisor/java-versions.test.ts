/** Tests which versions of Java a supervisor reports. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findNewestOlderJava, findOldestJava } from "../../../../src/storm/cluster-state/index.ts";
import { java } from "./fake-java.ts";
import { startNode } from "./single-node.ts";

describe("a node's Java", () => {
  for (const before of [null, 8])
    it(`is reported within a minute of its installation, previous version: ${before ?? "none"}`, async () => {
      let version = before;
      const readVersions = async () => (version === null ? null : { usual: version, older: version });
      const node = await startNode({ options: { java: { ...java, readVersions } } });
      for (const installed of [before, 17]) {
        version = installed;
        await node.run(40_000);
        assert.equal((await node.readInfo()).scheduler_meta?.get("storm-lab.java.version"), installed?.toString());
      }
    });

  it("is reported with the JDK for older programs, which may be installed later", async () => {
    let older = 25;
    const readVersions = async () => ({ usual: 25, older });
    const node = await startNode({ options: { java: { ...java, readVersions } } });
    for (const installed of [25, 17]) {
      older = installed;
      await node.run(40_000);
      const nodes = new Map([["s1", await node.readInfo()]]);
      assert.deepEqual([findOldestJava(nodes), findNewestOlderJava(nodes)], [25, installed]);
    }
  });
});
