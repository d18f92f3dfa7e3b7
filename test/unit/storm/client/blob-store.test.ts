import assert from "node:assert/strict";
import { it } from "node:test";
import { type NimbusClient, parseAcl, writeBlob } from "../../../../src/storm/client/index.ts";

it("exactly the ACL syntax of `storm blobstore` is accepted", () => {
  assert.deepEqual(parseAcl("u:alice:rwa,o::r--,bob:w,a"), [
    { type: "USER", name: "alice", access: 7 },
    { type: "OTHER", access: 1 },
    { type: "USER", name: "bob", access: 2 },
    { type: "OTHER", access: 4 },
  ]);
  for (const text of ["", "u:alice:x", "g:staff:r", "u::r", "u:a:b:r", "o::r,"])
    assert.equal(parseAcl(text), null, text);
});

it("cancels the upload of a blob whose content ends prematurely", async () => {
  const called: string[] = [];
  const calls = new Proxy(
    {},
    { get: (_, name: string) => (name === "then" ? undefined : async () => called.push(name)) },
  );
  const client = { getPinnedCalls: async () => calls } as unknown as NimbusClient;
  async function* breakOff() {
    yield Buffer.from("half");
    throw new Error("EIO");
  }
  await assert.rejects(writeBlob(client, "words", breakOff(), null), /EIO/);
  assert.deepEqual(called, ["beginUpdateBlob", "uploadBlobChunk", "cancelBlobUpload"]);
});
