/** Tests that a worker runs the TypeScript that `submit` has stripped, and strips the rest itself. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { readManifest } from "../../../../src/storm/user-code/archive/manifest.ts";
import { loadCode, unpackCode } from "../../../../src/storm/user-code/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";
import { buildSpoutSource, buildTopologySource, pack, runtime, writeFiles } from "./user-code.ts";

/**
 * Packs a TypeScript topology that reports `word`, applies `edit` to one unpacked file, and returns the word that the
 * worker then reports.
 */
async function runEdited(word: string, file: string, edit: (text: string) => string, packageJson = "{}") {
  await using userDir = await createTemporaryDirectory();
  await using worker = await createTemporaryDirectory();
  await writeFiles(userDir, {
    "package.json": packageJson,
    "word.ts": `export const word: string = "${word}";`,
    "topology.ts": buildTopologySource(`import { word } from "./word.ts";${buildSpoutSource("word")}`),
  });
  const [packed] = await pack(userDir.join("topology.ts"));
  assert.ok(packed !== undefined);
  await unpackCode(runtime.fs, packed.archive, worker.path);
  const { stripped = {} } = readManifest(await readFile(worker.join("resources/storm-lab.json"), "utf8"));
  assert.ok(Object.values(stripped).includes(`export const word         = "${word}";`), "the columns stay");
  const path = worker.join(`resources/${file}`);
  await writeFile(path, edit(await readFile(path, "utf8")));
  const { topology } = await loadCode(runtime, worker.path, packed.thrift);
  return (topology.makeComponent("spout") as unknown as { says(): string }).says();
}

describe("TypeScript in an archive", () => {
  it("is not stripped again on a worker, whether or not its package.json has a `type`", async () => {
    for (const [word, packageJson] of Object.entries({ apple: "{}", pear: '{ "type": "module" }' })) {
      const edit = (text: string) => text.replace(word, "from the manifest");
      assert.equal(await runEdited(word, "storm-lab.json", edit, packageJson), "from the manifest");
    }
  });

  it("is stripped by the worker if the file is not the one that was packed", async () => {
    assert.equal(await runEdited("plum", "storm-lab/word.ts", (text) => text.replace("plum", "edited")), "edited");
  });
});
