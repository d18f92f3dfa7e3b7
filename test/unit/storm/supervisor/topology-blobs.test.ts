import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFile, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { createNodeJava } from "../../../../src/storm/java/daemon/index.ts";
import { localizeBlob } from "../../../../src/storm/supervisor/topology-blobs.ts";
import { createTemporaryDirectory, posixOnly } from "../../../kit/index.ts";

it("a node replaces a blob atomically, and keeps the old one when the new one is broken", {
  skip: posixOnly("symbolic links"),
}, async () => {
  await using node = await createTemporaryDirectory();
  const runtime = createRealRuntime({ name: "test", self: { command: [] } });
  const tools = { ...createNodeJava(runtime, node.path), unzip: () => assert.fail("no zip") };
  const download = (key: string, path: string) => copyFile(node.join(key), path);
  const context = { fs: runtime.fs, tools, directory: node.join("code"), tempPath: node.join("code/aside"), download };
  const blob = { key: "words.tar.gz", name: "words", uncompress: true, workerRestart: false };
  await mkdir(context.directory);
  for (const version of [1, 2]) {
    await writeFile(node.join("text"), `text ${version}`);
    execFileSync("tar", ["-czf", blob.key, "text"], { cwd: node.path });
    const updates: string[] = [];
    for (const call of ["first", "second"])
      await localizeBlob(context, blob, version, async () => void updates.push(call));
    assert.deepEqual(updates, ["first"]);
  }
  await writeFile(node.join(blob.key), "no archive");
  await assert.rejects(localizeBlob(context, blob, 3), /tar failed/);
  assert.equal(await readFile(node.join("code/words/text"), "utf8"), "text 2");
  assert.deepEqual((await readdir(context.directory)).sort(), ["words", "words.2"]);

  await localizeBlob(context, { ...blob, name: "packed", uncompress: false }, 3);
  assert.equal(await readFile(node.join("code/packed"), "utf8"), "no archive");
});
