import assert from "node:assert/strict";
import { open } from "node:fs/promises";
import { it } from "node:test";
import { isOpenForWriting } from "../../../src/runtime/real/file-writers.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

it("a file counts as being written until its writer closes it, on Linux", async () => {
  await using directory = await createTemporaryDirectory();
  const path = directory.join("data.txt");
  const writer = await open(path, "a");
  await using _reader = await open(path, "r");
  assert.equal(await isOpenForWriting(path), process.platform === "linux");
  await writer.close();
  assert.equal(await isOpenForWriting(path), false);
});
