import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { it } from "node:test";
import { findAllowList } from "../../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

it("a cluster's daemons use the path of its allow list, even while that file is missing", async () => {
  await using folder = await createTemporaryDirectory();
  const files = [folder.join("node1/conf/storm.yaml"), folder.join("zk-cluster/8001/conf/zoo.cfg")];
  await writeFile(folder.join("start-all.sh"), "");
  assert.deepEqual(files.map(findAllowList), [undefined, undefined], "a folder of the user's own has no list");
  await writeFile(folder.join("format"), "1\n");
  const list = folder.join("conf/allow.json");
  assert.deepEqual(files.map(findAllowList), [list, list]);
});
