/** Tests which files nimbus accepts as the code of a topology. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { Inbox } from "../../../../src/storm/nimbus/inbox.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });

async function readAll(inbox: Inbox, location: string): Promise<string> {
  const pieces: Uint8Array[] = [];
  for await (const piece of inbox.read(location)) pieces.push(piece);
  return Buffer.concat(pieces).toString();
}

it("nimbus reads an archive only from an upload location in its inbox", async () => {
  await using directory = await createTemporaryDirectory();
  const inbox = new Inbox(runtime, directory.path, 60_000);
  const location = await inbox.begin();
  await inbox.writeChunk(location, Buffer.from("code"));
  await inbox.finish(location);
  assert.equal(await readAll(inbox, location), "code");
  for (const other of ["notes.txt", "nimbus/notes.txt", "nimbus/inbox/notes.txt"].map((name) => directory.join(name))) {
    await writeFile(other, "notes");
    await assert.rejects(readAll(inbox, other), /is not a file in the nimbus inbox/);
    assert.equal(await inbox.has(other), false);
    assert.equal(await readFile(other, "utf8"), "notes");
  }
  await inbox.stop();
});
