import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createOperations } from "../../../../src/zookeeper/client/operations.ts";
import { checkPath } from "../../../../src/zookeeper/client/paths.ts";

describe("a znode's path", () => {
  it("is accepted if it is valid in ZooKeeper", () => {
    for (const path of ["/", "/a", "/a/b", "/词/数据", "/...", "/a.b", "/ a", "/-_$%"]) checkPath(path);
    checkPath("/a/", true);
    checkPath("/", true);
  });

  it("is checked by every operation that has one, before a request is sent", async () => {
    // The argument of getEphemerals is a prefix.
    const {
      whoAmI: _,
      getEphemerals: __,
      ...client
    } = createOperations(() => assert.fail("a request was sent"), undefined as never, null);
    const path = "no-slash";
    const parts = [{ op: "delete", path }];
    for (const [name, operation] of Object.entries(client)) {
      const call = async () => (operation as (first: unknown) => unknown)(name.startsWith("multi") ? parts : path);
      await assert.rejects(call, { code: "SL-ZK-BAD-ARGUMENTS" }, name);
    }
  });

  it("is rejected with SL-ZK-BAD-ARGUMENTS if it is invalid", () => {
    for (const path of [
      "",
      "a",
      "a/b",
      "/a/",
      "//",
      "//a",
      "/a//b",
      "/.",
      "/a/..",
      "/./a",
      "/a\u0000",
      "/a\u007f",
      "/\uf000",
      "/😀",
    ]) {
      assert.throws(() => checkPath(path), { code: "SL-ZK-BAD-ARGUMENTS" }, JSON.stringify(path));
    }
    assert.throws(() => checkPath("/a//", true), { code: "SL-ZK-BAD-ARGUMENTS" });
  });
});
