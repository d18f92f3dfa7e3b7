/** Checks that node-zookeeper-client tolerates error codes that are newer than the package. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { Exception } from "../../../../src/zookeeper/client/package-library.ts";

it("an error code of a newer ZooKeeper reaches the caller", () => {
  assert.equal(Exception.create(-101, "/a").message, "Exception: NO_NODE[-101]@/a");
  // QUOTAEXCEEDED came with ZooKeeper 3.7.
  assert.equal(Exception.create(-125).code, -125);
});
