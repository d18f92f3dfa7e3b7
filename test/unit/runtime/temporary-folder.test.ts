/** Checks that other users of the machine cannot look into a temporary folder. */

import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { it } from "node:test";
import { createRealRuntime, createTemporaryFolder } from "../../../src/runtime/index.ts";
import { posixOnly } from "../../kit/index.ts";

it("a temporary folder has mode 0700, even if the umask allows more", { skip: posixOnly("modes") }, async () => {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] } });
  const umask = process.umask(0o022);
  try {
    await using folder = await createTemporaryFolder(runtime, "storm-lab-test-");
    assert.equal(statSync(folder.path).mode & 0o777, 0o700);
  } finally {
    process.umask(umask);
  }
});
