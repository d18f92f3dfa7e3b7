import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { writeApiReference } from "../../scripts/api-reference.ts";
import { createTemporaryDirectory, repositoryRoot } from "../kit/index.ts";

it("docs/api is what TypeDoc writes from the present sources (npm run docs)", async () => {
  await using directory = await createTemporaryDirectory();
  const [written, committed] = [directory.join("api"), join(repositoryRoot, "docs", "api")];
  await writeApiReference(written);
  assert.deepEqual(readdirSync(written), readdirSync(committed));
  const isStale = (name: string) => !readFileSync(join(written, name)).equals(readFileSync(join(committed, name)));
  assert.deepEqual(readdirSync(written).filter(isStale), []);
});
