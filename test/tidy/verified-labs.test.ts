/** Checks that `npm run test:all` verifies each lab once in each of its languages. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import { listVerifications, verifications } from "../e2e/labs/verification-table.ts";
import { builtIn } from "../interop/labs/java-labs.ts";
import { repositoryRoot } from "../kit/index.ts";

const files = Object.keys(verifications).map((name) => `${repositoryRoot}/test/${name}.test.ts`);

it("verification-table.ts has each lab once in each of its languages", () => {
  const offered = builtIn.flatMap(({ number, java }) => [`${number} typescript`, ...(java ? [`${number} java`] : [])]);
  const verified = files.flatMap(listVerifications).map(({ number, language }) => `${number} ${language}`);
  assert.deepEqual(verified.sort(), offered.sort());
});

it("each file of verification-table.ts reads its row, or verifies its labs by name", () => {
  for (const file of files)
    for (const { number } of listVerifications(file)) {
      const id = builtIn.find((lab) => lab.number === number)?.id;
      const call = new RegExp(`(Labs|listVerifications)\\(import\\.meta\\.filename|"verify", "${id}"`);
      assert.ok(call.test(readFileSync(file, "utf8")), `${file} does not verify lab ${number}`);
    }
});
