import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { describe, it } from "node:test";
import { deflateRawSync } from "node:zlib";
import { toSlashes } from "../../../../src/platform/base/paths.ts";
import { encodeZip, packFile } from "../../../../src/platform/base/zip-archive.ts";
import { unzip, zip } from "../../../../src/storm/user-code/archive/zip.ts";
import { unpackCode, unpackZip } from "../../../../src/storm/user-code/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";
import { buildSpoutSource, buildTopologySource, pack, runtime, writeFiles } from "./user-code.ts";

const toBytes = (text: string) => new TextEncoder().encode(text);

/** Returns the paths that are written for an archive. */
async function listUnpacked(archive: Uint8Array): Promise<string[]> {
  await using worker = await createTemporaryDirectory();
  await unpackCode(runtime.fs, archive, worker.join("new"));
  return (await readdir(worker.path, { recursive: true })).map(toSlashes).sort();
}

async function assertRefused(archive: Uint8Array, expected: RegExp): Promise<void> {
  await using worker = await createTemporaryDirectory();
  await assert.rejects(unpackCode(runtime.fs, archive, worker.path), { code: "SL-CODE-ARCHIVE", message: expected });
  assert.deepEqual(await readdir(worker.path), [], "nothing was written");
}

async function packTopology(): Promise<Map<string, Uint8Array>> {
  await using userDir = await createTemporaryDirectory();
  await writeFiles(userDir, { "topology.mjs": buildTopologySource(buildSpoutSource("1")) });
  const [packed] = await pack(userDir.join("topology.mjs"));
  assert.ok(packed !== undefined);
  return unzip(packed.archive, () => true, { bytesMax: 1 << 30, filesMax: 1 << 20 });
}

describe("an archive", () => {
  it("has only its resources folder unpacked if it lacks a storm-lab manifest", async () => {
    const jar = zip(
      new Map([
        ["META-INF/MANIFEST.MF", toBytes("x")],
        ["resources/split.py", toBytes("print()")],
      ]),
    );
    assert.deepEqual(await listUnpacked(jar), ["new", "new/resources", "new/resources/split.py"]);
    assert.deepEqual(await listUnpacked(zip(new Map([["a.class", toBytes("x")]]))), ["new", "new/resources"]);
  });

  for (const path of [
    "resources/../../x",
    "../resources/x",
    "/resources/x",
    "resources//x",
    "resources/./x",
    "resources\\x",
    "C:/x",
  ]) {
    it(`is refused if a path leaves its folder: ${path}`, async () => {
      const archive = zip(
        new Map([
          ["resources/a", toBytes("a")],
          [path, toBytes("x")],
        ]),
      );
      await assertRefused(archive, /a file named/);
    });
  }

  it("is refused when a file is changed, missing or extra, or its manifest is invalid", async () => {
    const files = await packTopology();
    const topology = "resources/storm-lab/topology.mjs";
    const other = Uint8Array.from(files.get(topology) ?? []);
    other[0] = 32;
    await assertRefused(zip(new Map([...files, [topology, other]])), /topology\.mjs differs from/);
    await assertRefused(zip(new Map([...files].filter(([path]) => path !== topology))), /topology\.mjs is missing/);
    await assertRefused(zip(new Map([...files, ["resources/b.mjs", other]])), /b\.mjs was not packed/);
    const manifest = "resources/storm-lab.json";
    await assertRefused(zip(new Map([...files, [manifest, toBytes("{")]])), /is not valid JSON/);
    await assertRefused(zip(new Map([...files, [manifest, toBytes('{ "version": 2 }')]])), /invalid "entry"/);
    const newer = zip(new Map([...files, [manifest, toBytes('{ "version": 3 }')]]));
    await assert.rejects(listUnpacked(newer), { code: "SL-DATA-FORMAT" });
  });

  it("is refused when it is truncated at any point", async () => {
    const archive = zip(await packTopology());
    const directory = Buffer.from(archive).indexOf("PK\x01\x02");
    for (let length = 60; length < directory; length += 97)
      await assert.rejects(listUnpacked(archive.subarray(0, length)), { code: "SL-CODE-ARCHIVE" }, `${length}`);
  });

  it("unpacks to an empty resources folder if it consists of random bytes", async () => {
    const noise = Uint8Array.from({ length: 10_000 }, (_, index) => (index * 7919) % 251);
    assert.deepEqual(await listUnpacked(noise), ["new", "new/resources"]);
  });

  it("is refused when unpacking reaches the size limit, even if it understates its size", () => {
    const bomb = forgeEntry("resources/bomb", deflateRawSync(new Uint8Array(8 * 1024 * 1024)), 10);
    const open = () => unzip(bomb, () => true, { bytesMax: 1024 * 1024, filesMax: 1 });
    assert.throws(open, { code: "SL-CODE-ARCHIVE", message: /unpacks to more than 1048576 bytes/ });
  });

  it("is refused as a blob if a path leaves its folder, or if it is not a zip file", async () => {
    await using node = await createTemporaryDirectory();
    for (const blob of [zip(new Map([["../x", toBytes("x")]])), toBytes("no archive")]) {
      await runtime.fs.writeFile(node.join("blob"), blob);
      await assert.rejects(unpackZip(runtime.fs, node.join("blob"), node.join("new")), { code: "SL-CODE-ARCHIVE" });
    }
    assert.deepEqual(await readdir(node.path), ["blob"]);
  });

  it("is refused if it has too many files", () => {
    const many = zip(new Map(Array.from({ length: 11 }, (_, index) => [`resources/${index}`, toBytes("")] as const)));
    const open = () => unzip(many, () => true, { bytesMax: 10, filesMax: 10 });
    assert.throws(open, { code: "SL-CODE-ARCHIVE", message: /more than 10 files/ });
    const one = unzip(many, (path) => path === "resources/10", { bytesMax: 10, filesMax: 10 });
    assert.equal(one.size, 1, "files that stay packed do not count, such as the classes of a jar");
  });
});

/** Makes a file whose header claims another size. */
function forgeEntry(path: string, packed: Uint8Array, claimed: number): Uint8Array {
  return encodeZip(new Map([[path, packFile(new Uint8Array(claimed), packed)]]));
}
