/** Tests the text that a worker stores for an error of a component. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { failedInputHint, setFailedInput } from "../../../../src/platform/base/index.ts";
import { thrownFromData, thrownToData } from "../../../../src/runtime/index.ts";
import { formatError } from "../../../../src/storm/worker/cluster/error-reporter.ts";

const listHeads = (text: string) => text.split("\n").filter((line) => !line.startsWith(" "));

it("keeps an error's causes, and stops at a cycle of causes", () => {
  const error = new Error("no price", { cause: new TypeError("fetch failed", { cause: "ECONNREFUSED" }) });
  assert.deepEqual(listHeads(formatError(error)), [
    "Error: no price",
    "Caused by: TypeError: fetch failed",
    "Caused by: ECONNREFUSED",
  ]);
  error.cause = error;
  assert.equal(listHeads(formatError(error)).length, 6);
});

it("the error of a Trident batch has its input and advice, also from another thread", () => {
  const thrown = setFailedInput(new Error("no JSON"), { en: "batch 3", zh: "batch 3" });
  const lines = formatError(thrownFromData(structuredClone(thrownToData(thrown)))).split("\n");
  assert.deepEqual([lines[0], lines.at(-1)], ["Error: no JSON (batch 3)", failedInputHint.en]);
});
