/** Checks that the zoo.cfg of a cluster on hosts keeps its servers equal after some were reverted to a snapshot. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatZooConfig, layoutEnsemble } from "../../../provision/zookeeper-ensemble/layout.ts";
import { must } from "../../../src/platform/base/index.ts";
import { revertTwo } from "../zookeeper/reverted-ensemble.ts";

const layout = layoutEnsemble("/c", 3, { portBase: null, tickTimeMs: 500, hosts: ["zk1", "zk2", "zk3"] });
const syncSettings = formatZooConfig(layout, must(layout.servers[0], "a server")).match(/^forceSnapshotSync=.*/m) ?? [];

for (const [thirdWrites, revertedWrites] of [
  [2, 8],
  [8, 8],
  [8, 2],
] as const)
  test(`a third server with ${thirdWrites} lost writes takes over the ${revertedWrites} of the others`, async () => {
    const { members, start, stopAll } = await revertTwo(thirdWrites, revertedWrites, syncSettings);
    const assertSame = () => {
      for (const { server } of members) {
        const has = (path: string) => server?.database.tree.get(path) != null;
        assert.deepEqual(["/first0", "/lost0", "/kept0", `/kept${revertedWrites - 1}`].map(has), [
          true,
          false,
          true,
          true,
        ]);
      }
    };

    assertSame();
    stopAll();
    await start(members);
    assertSame();
  });
