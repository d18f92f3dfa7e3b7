import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { writeApiReference } from "../../scripts/api-reference.ts";
import { listFiles, realFileSystem } from "../../src/runtime/index.ts";
import { createTemporaryDirectory, repositoryRoot } from "../kit/index.ts";

it("docs/api is what TypeDoc writes from the present sources (npm run docs)", async () => {
  await using directory = await createTemporaryDirectory();
  const written = directory.join("api");
  const committed = join(repositoryRoot, "docs", "api");
  await writeApiReference(written);
  const pages = await listFiles(realFileSystem, written);
  assert.deepEqual(pages, await listFiles(realFileSystem, committed));
  const isStale = (name: string) => !readFileSync(join(written, name)).equals(readFileSync(join(committed, name)));
  assert.deepEqual(pages.filter(isStale), []);
});
