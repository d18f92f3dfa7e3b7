import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFile, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { realRuntime } from "../../../src/base/index.ts";
import { javaOfNode } from "../../../src/java/daemon/index.ts";
import { placeBlob } from "../../../src/supervisor/topology-blobs.ts";
import { temporaryDirectory } from "../../kit/index.ts";

it("a node replaces a blob atomically, and keeps the old one when the new one is broken", async () => {
  await using node = await temporaryDirectory();
  const runtime = realRuntime({ name: "test", self: { command: [] } });
  const tools = { ...javaOfNode(runtime, node.path), unzip: () => assert.fail("no zip") };
  const download = (key: string, path: string) => copyFile(node.join(key), path);
  const place = { fs: runtime.fs, tools, directory: node.join("code"), aside: node.join("code/aside"), download };
  const blob = { key: "words.tar.gz", name: "words", uncompress: true, workerRestart: false };
  await mkdir(place.directory);
  for (const version of [1, 2]) {
    await writeFile(node.join("text"), `text ${version}`);
    execFileSync("tar", ["-czf", blob.key, "text"], { cwd: node.path });
    assert.equal(await placeBlob(place, blob, version), true);
    assert.equal(await placeBlob(place, blob, version), false);
  }
  await writeFile(node.join(blob.key), "no archive");
  await assert.rejects(placeBlob(place, blob, 3), /tar has failed/);
  assert.equal(await readFile(node.join("code/words/text"), "utf8"), "text 2");
  assert.deepEqual((await readdir(place.directory)).sort(), ["words", "words.2"]);

  await placeBlob(place, { ...blob, name: "packed", uncompress: false }, 3);
  assert.equal(await readFile(node.join("code/packed"), "utf8"), "no archive");
});
