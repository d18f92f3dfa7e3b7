/** Runs the README's example verbatim, without delays or retries. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { it } from "node:test";
import { createClusterHome } from "./cluster-processes.ts";
import { readReadmeExample } from "./readme-topology.ts";

it("the README's call returns the documented result right after submit", async () => {
  const example = readReadmeExample();
  assert.deepEqual(readReadmeExample("README.zh.md"), example);
  await using lab = await createClusterHome();
  await lab.run(["up", "--yes", "--ports", "free"]);
  await writeFile(lab.directory.join("words.mjs"), example.code);
  assert.match(await lab.run(example.submit), /\Wwords\W.*batch.*DRPC/);
  assert.equal(await lab.run(example.call), example.output);
});
