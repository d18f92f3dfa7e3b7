/**
 * Checks that a TypeScript worker finds the blobs of `topology.blobstore.map` in its working folder, and gets their
 * updates.
 */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { zipSync } from "fflate";
import { Engine } from "../interop/engines/engine.ts";
import { eventually, timeouts } from "../kit/index.ts";

const source = `
import { appendFileSync, readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { BaseRichSpout, TopologyBuilder } from "storm-lab";
export default ([facts]) => {
  class Reader extends BaseRichSpout {
    open() {}
    declareOutputFields() {}
    async nextTuple() {
      appendFileSync(facts, \`\${readFileSync("note.txt")} \${readFileSync("notes/deep/note")} \${process.pid}\\n\`);
      await setTimeout(100);
    }
  }
  const builder = new TopologyBuilder();
  builder.setSpout("reader", () => new Reader());
  return { name: "blobs", topology: builder.createTopology() };
};`;
const blobMap = {
  note: { localname: "note.txt" },
  "notes.zip": { localname: "notes", uncompress: true, workerRestart: true },
};
const zipText = (text: string) => zipSync({ "deep/note": Buffer.from(text) });

test("a TypeScript worker reads its blobs, and restarts only for a blob with workerRestart", {
  timeout: timeouts.job,
}, async () => {
  const engine = await Engine.start("zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 1 }\n");
  await using lab = engine.lab;
  const facts = engine.getPath("facts");
  const store = async (action: string, key: string, content: string | Uint8Array) => {
    await writeFile(engine.getPath("blob"), content);
    await lab.run(["blobstore", action, key, "-f", "blob"]);
  };
  const waitForReader = (contents: string) => {
    const findPid = async () => new RegExp(`^${contents} (\\d+)\\n`, "m").exec(await readFile(facts, "utf8"))?.[1];
    return eventually(findPid, timeouts.largeCluster, `a worker that reads ${contents}`);
  };
  await writeFile(facts, "");
  await writeFile(engine.getPath("reader.mjs"), source);
  const submit = ["submit", "-c", `topology.blobstore.map=${JSON.stringify(blobMap)}`, "reader.mjs", facts];
  assert.match(await lab.run(submit, 11), /✗ SL-\S+ .*"note".*storm-lab blobstore create/);

  await store("create", "note", "old");
  await store("create", "notes.zip", zipText("old"));
  await lab.run(submit);
  const first = await waitForReader("old old");
  assert.match(await lab.run(["blobstore", "delete", "note"], 5), /active topology blobs-/);
  await store("update", "note", "new");
  assert.equal(await waitForReader("new old"), first);
  await store("update", "notes.zip", zipText("new"));
  const isRestarted = async () =>
    new RegExp(`^new new (?!${first}\\n)\\d+\\n`, "m").test(await readFile(facts, "utf8"));
  await eventually(async () => (await isRestarted()) || undefined, timeouts.largeCluster, "a new worker");
});
