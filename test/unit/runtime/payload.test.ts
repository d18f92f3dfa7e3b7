/** Tests the unpacking of an executable's files. test/binary and test/windows start the real executables. */
import assert from "node:assert/strict";
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { packParts } from "../../../scripts/binary/payload.ts";
import { unpackPayload } from "../../../src/runtime/real/payload.ts";
import { createTemporaryDirectory, posixOnly, type TemporaryDirectory } from "../../kit/index.ts";

async function writePayload(folder: TemporaryDirectory) {
  const { bytes, parts } = await packParts({
    program: [["dist/a", Buffer.from("A")]],
    docs: [["b", Buffer.from("B")]],
  });
  writeFileSync(folder.join("file"), bytes);
  return { file: folder.join("file"), folders: [folder.join("beside"), folder.join("cache", "digest")], parts };
}

describe("the payload of an executable", () => {
  it("unpacks only the parts asked for, and removes what a killed start has left", async () => {
    await using folder = await createTemporaryDirectory();
    const payload = await writePayload(folder);
    mkdirSync(folder.join("beside", `unfinished-${payload.parts[1]?.checksum}.abcdef`), { recursive: true });
    assert.deepEqual(readdirSync(await unpackPayload(payload, ["docs"])), ["b"]);
    assert.equal(readFileSync(folder.join("beside", "b"), "utf8"), "B");
  });

  it("falls back to the cache, unless others can write to it", { skip: posixOnly("file modes") }, async () => {
    await using folder = await createTemporaryDirectory();
    const payload = await writePayload(folder);
    writeFileSync(folder.join("beside"), "not a folder");
    assert.equal(await unpackPayload(payload, ["program"]), folder.join("cache", "digest"));
    chmodSync(folder.join("cache"), 0o777);
    await assert.rejects(unpackPayload(payload, ["program"]), { code: "SL-EXECUTABLE-UNPACK" });
  });
});
