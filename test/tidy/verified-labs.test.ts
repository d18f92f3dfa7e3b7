/** Checks that `npm run test:all` verifies each lab once, and the soak in each of its languages. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import { getTier } from "../../scripts/test/tiers.ts";
import { listVerifications, verificationFiles } from "../e2e/labs/verification-table.ts";

import { builtInLabs } from "../kit/labs.ts";

function listVerified(files: readonly string[], includesSoak: boolean): string[] {
  return files
    .flatMap((file) => listVerifications(file, includesSoak))
    .map(({ id, language }) => `${id} ${language}`)
    .sort();
}

it("test:all verifies each lab once: the word count in Java, and the others in TypeScript", () => {
  const expected = builtInLabs.map(({ id }) => `${id} ${id === "word-count" ? "java" : "typescript"}`);
  const files = verificationFiles.filter((file) => getTier(file) !== "soak");
  assert.deepEqual(listVerified(files, false), expected.sort());
});

it("the soak verifies each lab once in each of its languages", () => {
  const offered = builtInLabs.flatMap(({ id, java }) => [`${id} typescript`, ...(java ? [`${id} java`] : [])]);
  assert.deepEqual(listVerified(verificationFiles, true), offered.sort());
});

it("each file of verification-table.ts reads its row, or verifies its labs by name", () => {
  for (const file of verificationFiles)
    for (const { id } of listVerifications(file, true)) {
      const call = new RegExp(`(Labs|listVerifications)\\(import\\.meta\\.filename|"verify", "${id}"`);
      assert.ok(call.test(readFileSync(file, "utf8")), `${file} does not verify lab ${id}`);
    }
});
