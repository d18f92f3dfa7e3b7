/** Tests that code with redirected files sees its own changes, and that nobody else does. */
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import fs from "node:fs";
import { finished } from "node:stream/promises";
import { it } from "node:test";
import { promisify } from "node:util";
import { resolve } from "../../../src/platform/base/paths.ts";
import { FileOverlay, RedirectedFiles, redirectFiles } from "../../../src/runtime/real/foreign-code.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

const current = new AsyncLocalStorage<RedirectedFiles>();
redirectFiles(() => current.getStore());

const changes: Readonly<Record<string, (folder: string) => unknown>> = {
  "an append": (folder) => fs.appendFileSync(`${folder}/a`, "more"),
  "a write with a callback": (folder) => promisify(fs.writeFile)(`${folder}/a`, "new"),
  "a stream": (folder) => finished(fs.createWriteStream(`${folder}/a`, { flags: "a" }).end("more")),
  "a handle": async (folder) => {
    await using handle = await fs.promises.open(`${folder}/a`, "r+");
    await handle.write("F");
  },
  "a removed file": (folder) => fs.promises.unlink(`${folder}/a`),
  "a removed folder": (folder) => fs.rmSync(`${folder}/below`, { recursive: true }),
  "a renamed file": (folder) => fs.renameSync(`${folder}/a`, `${folder}/below/b`),
  "a renamed folder": (folder) => fs.renameSync(`${folder}/below`, `${folder}/other`),
  "a copy in new folders": (folder) => {
    assert.throws(() => fs.writeFileSync(`${folder}/x/y/a`, ""), { code: "ENOENT" });
    fs.mkdirSync(`${folder}/x/y`, { recursive: true });
    fs.copyFileSync(`${folder}/a`, `${folder}/x/y/a`);
  },
};

for (const [title, change] of Object.entries(changes))
  it(`${title} has its real effect, but only in its overlay`, async () => {
    await using directory = await createTemporaryDirectory();
    const folder = directory.join("own");
    fs.mkdirSync(`${folder}/below`, { recursive: true });
    fs.writeFileSync(`${folder}/a`, "first");
    fs.writeFileSync(`${folder}/below/b`, "second");
    const before = readTree(folder);
    const runIn = <T>(name: string, call: (path: string) => T): T =>
      current.run(
        new RedirectedFiles(new FileOverlay(resolve(directory.path, name)), { onOpen: () => {}, onChange: () => true }),
        call,
        folder,
      );
    await runIn("one", change);
    const seen = runIn("one", readTree);
    assert.deepEqual([readTree(folder), runIn("two", readTree)], [before, before]);
    await change(folder);
    assert.deepEqual(seen, readTree(folder));
  });

function readTree(path: string): unknown {
  if (fs.statSync(path).isFile()) return fs.readFileSync(path, "utf8");
  return Object.fromEntries(fs.readdirSync(path).map((name) => [name, readTree(`${path}/${name}`)]));
}
