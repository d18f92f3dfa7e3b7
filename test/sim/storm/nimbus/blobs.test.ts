/**
 * Tests the calls of the blob store: sessions that end, expire or are too many, versions, copies on other
 * nimbuses, and failing disks.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { BlobChecksum } from "../../../../src/storm/cluster-state/index.ts";
import { BlobFiles } from "../../../../src/storm/nimbus/blobs/blob-files.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture } from "./nimbus-fixture.ts";

const meta = { acl: [{ type: "OTHER" as const, name: "", access: 7 }], replication_factor: 1 };
type Calls = Parameters<Parameters<NimbusFixture["call"]>[0]>[0];

async function startWithLeader(seed: number): Promise<NimbusFixture> {
  const fixture = new NimbusFixture(seed);
  const nimbus = fixture.startNimbus();
  await fixture.until(() => nimbus.leads, "nimbus leads");
  return fixture;
}

async function upload(calls: Calls, session: string, content: string): Promise<void> {
  for (let at = 0; at < content.length; at += 100_000) {
    await calls.uploadBlobChunk({ session, chunk: Buffer.from(content.slice(at, at + 100_000)) });
  }
  await calls.finishBlobUpload({ session });
}

async function download(calls: Calls, key: string): Promise<string> {
  const { session, data_size } = await calls.beginBlobDownload({ key });
  const chunks: Uint8Array[] = [];
  for (;;) {
    const chunk = await calls.downloadBlobChunk({ session });
    if (chunk.length === 0) break;
    chunks.push(chunk);
  }
  const bytes = Buffer.concat(chunks);
  assert.equal(bytes.length, data_size);
  return bytes.toString();
}

const create = async (calls: Calls, key: string, content: string) =>
  upload(calls, await calls.beginCreateBlob({ key, meta }), content);

describe("a blob", () => {
  it("is created, read, updated to a new version, and deleted", async () => {
    const fixture = await startWithLeader(1);
    const large = "large ".repeat(100_000);
    await fixture.call(async (calls) => {
      await create(calls, "mine", large);
      assert.equal(await download(calls, "mine"), large);
      const first = await calls.getBlobMeta({ key: "mine" });
      assert.deepEqual(first.settable, meta);
      assert.equal(first.version, new BlobChecksum().update(Buffer.from(large)).value);
      await assert.rejects(calls.beginCreateBlob({ key: "mine", meta }), { code: "SL-STORM-KEY-ALREADY-EXISTS" });
      // A running download continues with the former content.
      const { session } = await calls.beginBlobDownload({ key: "mine" });
      await upload(calls, await calls.beginUpdateBlob({ key: "mine" }), "small");
      assert.match(Buffer.from(await calls.downloadBlobChunk({ session })).toString(), /^large /);
      assert.equal(await download(calls, "mine"), "small");
      assert.notEqual((await calls.getBlobMeta({ key: "mine" })).version, first.version);
      assert.equal(await calls.getBlobReplication({ key: "mine" }), 1);
      await assert.rejects(calls.updateBlobReplication({ key: "mine", replication: 2 }), /HDFS blob store/);
      assert.equal(await calls.isRemoteBlobExists({ blobKey: "mine" }), true);
      await calls.deleteBlob({ key: "mine" });
      assert.equal(await calls.isRemoteBlobExists({ blobKey: "mine" }), false);
      for (const call of [calls.getBlobMeta, calls.beginBlobDownload, calls.deleteBlob, calls.beginUpdateBlob]) {
        await assert.rejects(call({ key: "mine" }), { code: "SL-STORM-KEY-NOT-FOUND" });
      }
    });
    assert.deepEqual(await fixture.finish(fixture.state.listBlobKeys()), []);
  });

  it("keeps its old content when an upload is unfinished, cancelled or lost in a nimbus crash", async () => {
    const fixture = await startWithLeader(2);
    await fixture.call(async (calls) => {
      await create(calls, "mine", "old");
      const session = await calls.beginUpdateBlob({ key: "mine" });
      await calls.uploadBlobChunk({ session, chunk: Buffer.from("new") });
      assert.equal(await download(calls, "mine"), "old");
      await calls.cancelBlobUpload({ session });
      await assert.rejects(calls.finishBlobUpload({ session }), /does not exist \(or timed out\)/);
      const lost = await calls.beginUpdateBlob({ key: "mine" });
      await calls.uploadBlobChunk({ session: lost, chunk: Buffer.from("new") });
      const created = await calls.beginCreateBlob({ key: "never", meta });
      await calls.uploadBlobChunk({ session: created, chunk: Buffer.from("x") });
    });
    const nimbus = fixture.nimbuses.get("n1");
    nimbus?.kill();
    nimbus?.start();
    await fixture.until(() => nimbus?.leads === true, "it leads again");
    assert.equal(await fixture.call((calls) => download(calls, "mine")), "old");
    await fixture.call((calls) => create(calls, "never", "now"));
    assert.deepEqual(await fixture.finish(fixture.state.listBlobHolders("mine")), [
      { nimbusId: "n1:6627:0", version: 1 },
    ]);
  });

  it("cannot be deleted while its topology exists", async () => {
    const fixture = await startWithLeader(3);
    await fixture.call((calls) => create(calls, "dep-gson.jar", "classes"));
    await fixture.submit("wc", { ...buildWordCountThrift(), dependency_artifacts: ["dep-gson.jar"] });
    const [id = ""] = await fixture.finish(fixture.state.listTopologyIds());
    for (const key of [`${id}-stormcode.ser`, "dep-gson.jar"])
      await assert.rejects(
        fixture.call((calls) => calls.deleteBlob({ key })),
        /Attempting to delete blob .* from under active topology/,
      );
  });

  it("is listed with all other keys, 100 per response", async () => {
    const fixture = await startWithLeader(4);
    await fixture.call(async (calls) => {
      const keys = Array.from({ length: 230 }, (_, index) => `key-${String(index).padStart(3, "0")}`);
      for (const key of keys) await create(calls, key, key);
      const listed: string[] = [];
      const sizes: number[] = [];
      let session = "";
      for (;;) {
        const result = await calls.listBlobs({ session });
        session = result.session;
        sizes.push(result.keys.length);
        if (result.keys.length === 0) break;
        listed.push(...result.keys);
      }
      assert.deepEqual([listed, sizes], [keys, [100, 100, 30, 0]]);
      await assert.rejects(calls.listBlobs({ session }), /Blob list for session .* does not exist/);
    });
  });
});

describe("upload and download sessions", () => {
  it("expire after their idle timeout, unless they are used", async () => {
    const fixture = await startWithLeader(5);
    const [location, session, download_] = await fixture.call(async (calls) => {
      await create(calls, "mine", "x");
      return [
        await calls.beginFileUpload(),
        await calls.beginUpdateBlob({ key: "mine" }),
        (await calls.beginBlobDownload({ key: "mine" })).session,
      ];
    });
    await fixture.world.run({ forMs: 400_000 });
    await fixture.call((calls) => calls.uploadBlobChunk({ session: session ?? "", chunk: Buffer.from("y") }));
    await fixture.world.run({ forMs: 400_000 });
    await assert.rejects(
      fixture.call((calls) => calls.uploadChunk({ location: location ?? "", chunk: Buffer.from("x") })),
      /timed out/,
    );
    await assert.rejects(
      fixture.call((calls) => calls.downloadBlobChunk({ session: download_ ?? "" })),
      /timed out/,
    );
    await fixture.call((calls) => calls.finishBlobUpload({ session: session ?? "" }));
    assert.equal(await fixture.call((calls) => download(calls, "mine")), "y");
  });

  it("are limited to 100 open uploads, until those expire", async () => {
    const fixture = await startWithLeader(6);
    await fixture.call(async (calls) => {
      for (let each = 0; each < 100; each++) await calls.beginFileUpload();
      await assert.rejects(calls.beginFileUpload(), /limit of 100 open uploads/);
    });
    await fixture.world.run({ forMs: 900_000 });
    await fixture.call((calls) => calls.beginFileUpload());
  });
});

describe("a second nimbus", () => {
  it("copies every version of a blob, and drops deleted blobs", async () => {
    const fixture = await startWithLeader(7);
    fixture.startNimbus("n2");
    await fixture.call((calls) => create(calls, "mine", "one"));
    const isReplicated = async (version: number) =>
      (await fixture.state.listBlobHolders("mine")).filter((holder) => holder.version === version).length === 2;
    await fixture.eventually(() => isReplicated(1), "both have the first version", 2000);
    assert.equal(await fixture.call((calls) => download(calls, "mine"), "n2"), "one");
    await fixture.call(async (calls) => upload(calls, await calls.beginUpdateBlob({ key: "mine" }), "two"));
    await fixture.eventually(() => isReplicated(2), "both have the second version", 2000);
    assert.equal(await fixture.call((calls) => download(calls, "mine"), "n2"), "two");
    await assert.rejects(
      fixture.call((calls) => calls.beginCreateBlob({ key: "other", meta }), "n2"),
      /not a leader/,
    );
    await fixture.call((calls) => calls.deleteBlob({ key: "mine" }));
    await fixture.eventually(
      () => fixture.callFrom((calls) => calls.isRemoteBlobExists({ blobKey: "mine" }), "n2").then((is) => !is),
      "n2 drops it",
      2000,
    );
  });

  it("does not lead while it lacks a topology's code, and can lead once it has copied it", async () => {
    const fixture = await startWithLeader(8);
    const first = fixture.nimbuses.get("n1");
    await fixture.submit("wc", buildWordCountThrift());
    first?.kill();
    // Use Storm's long default interval, to check that nimbus leads as soon as it has all blobs.
    const second = fixture.startNimbus("n2", { "nimbus.code.sync.freq.secs": 120 });
    await fixture.world.run({ forMs: 30_000 });
    assert.equal(second.leads, false);
    assert.ok(
      fixture.logs.some((line) =>
        /n2 warn Giving up leadership: code for all active topologies not available/.test(line),
      ),
    );
    first?.start();
    await fixture.until(() => first?.leads === true || second.leads, "one of them leads", 20_000);
    await fixture.eventually(async () => {
      const keys = await fixture.state.listBlobKeys();
      const holders = await Promise.all(keys.map((key) => fixture.state.listBlobHolders(key)));
      return keys.length === 3 && holders.every(({ length }) => length === 2);
    }, "both have all of the code");
    first?.kill();
    await fixture.until(() => second.leads, "the second one leads", 10_000);
    await fixture.call((calls) => calls.deactivate({ name: "wc" }), "n2");
  });
});

describe("blob files", () => {
  it("hold the complete old or new content after a power failure at any point", async () => {
    for (const seed of generateSeeds({ smoke: 40 })) {
      const random = new SeededRandom(seed);
      const world = new SimulatedWorld({ seed, logLevel: "error" });
      const write = async (files: BlobFiles, content: string) => {
        await files.setMeta("key", meta);
        const draft = await files.write("key");
        for (const part of content.match(/.{1,3}/g) ?? []) await draft.write(Buffer.from(part));
        await draft.commit();
      };
      const open = () => {
        const process = world.start({ host: "h" });
        return { process, files: new BlobFiles(process.runtime, "/storm-local/blobs") };
      };
      const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the disk" });
      await finish(write(open().files, "the old content"));
      const { process, files } = open();
      await finish(files.load());
      world.killAtOperation(process.pid, 1 + random.below(40));
      void write(files, "the new and longer content");
      await world.run({ forMs: 1000 });
      world.crashHost("h");
      const again = open().files;
      assert.deepEqual(await finish(again.load()), ["key"], `seed ${seed}`);
      const reader = await finish(again.open("key"));
      const content = Buffer.from(await finish(reader.read(1000))).toString();
      assert.ok(["the old content", "the new and longer content"].includes(content), `seed ${seed}: ${content}`);
      assert.equal(
        (await finish(again.readMeta("key")))?.version,
        new BlobChecksum().update(Buffer.from(content)).value,
      );
    }
  });
});
