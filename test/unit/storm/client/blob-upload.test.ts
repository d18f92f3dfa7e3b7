import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { detectEngine, keepBlob } from "../../../../src/storm/client/index.ts";
import { ApacheBlobs } from "../../../kit/apache-blobs.ts";
import { Nimbuses } from "./nimbuses.ts";

const content = Uint8Array.from({ length: 700_000 }, (_, index) => index % 251);

describe("a content-addressed blob", () => {
  it("is uploaded only once, even after an interrupted upload", async () => {
    const nimbuses = new Nimbuses("a");
    const store = new ApacheBlobs();
    store.reservedKeys.add("broken");
    await nimbuses.start("a", () => store.handlers);
    const client = nimbuses.open(["a"]);
    let callCount = 0;
    const keep = (key: string) => {
      const uploading = keepBlob(client, key, async () => {
        callCount++;
        return content;
      });
      return nimbuses.finish(uploading, "the blob");
    };
    for (const key of ["new", "broken"]) {
      assert.equal(await keep(key), true);
      assert.ok(Buffer.from(content).equals(store.contents.get(key) ?? Buffer.alloc(0)));
      assert.equal(await keep(key), false);
    }
    assert.equal(callCount, 2);
  });
});

describe("the engine of a nimbus", () => {
  it("is detected by the key storm-lab.version in its conf", async () => {
    const nimbuses = new Nimbuses("a");
    let conf = { "storm-lab.ui.token": "", "nimbus.seeds": ["a"] } as object;
    await nimbuses.start("a", () => ({ getNimbusConf: () => JSON.stringify(conf) }));
    const client = nimbuses.open(["a"]);
    const fetchEngine = () => nimbuses.finish(detectEngine(client.calls), "the answer");
    assert.equal(await fetchEngine(), "apache-storm");
    conf = { ...conf, "storm-lab.version": "0.1.0" };
    assert.equal(await fetchEngine(), "storm-lab");
  });
});
