import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { after, before, test } from "node:test";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { type Published, StormLabError } from "storm-lab";
import { CountBolt } from "../../../src/examples/word-count/count-bolt.ts";
import { FileSpout } from "../../../src/examples/word-count/file-spout.ts";
import { SplitBolt } from "../../../src/examples/word-count/split-bolt.ts";
import wordCount from "../../../src/examples/word-count/topology.ts";
import { join } from "../../../src/platform/base/paths.ts";
import { assertEvery } from "../../kit/index.ts";
import { savedForms } from "../../kit/saved-text.ts";
import { countWords } from "../../kit/word-count.ts";
import { createTuple, getPublished, openSpout, prepareBolt } from "../labs/component-harness.ts";

let folder = "";
before(() => {
  folder = mkdtempSync(join(tmpdir(), "storm-lab-solution-"));
});
after(() => rmSync(folder, { recursive: true, force: true }));

function writeInput(name: string, bytes: string | Uint8Array): string {
  const path = join(folder, name);
  writeFileSync(path, bytes);
  return path;
}

async function readLines(path: string): Promise<unknown[]> {
  const { emitted, drain } = await openSpout(new FileSpout(path));
  await drain();
  return emitted.map(({ values }) => values[0]);
}

test("FileSpout gives each line to one of its tasks, tracked by its number", async () => {
  const path = writeInput("seven.txt", "1\n2\n3\n4\n5\n6\n7");
  for (const taskCount of [1, 2, 3, 9]) {
    const seen: string[] = [];
    for (let task = 0; task < taskCount; task++) {
      const { emitted, drain, spout } = await openSpout(new FileSpout(path), task, taskCount);
      await drain();
      for (const { values, messageId } of emitted) {
        assert.equal(String(messageId), values[0]);
        seen.push(values[0] as string);
      }
      spout.close();
    }
    assert.deepEqual(seen.sort(), ["1", "2", "3", "4", "5", "6", "7"]);
  }
});

test("FileSpout reads plain, gzip and brotli files, and empty ones", async () => {
  const text = "道可道\r\n\r\nlast";
  const lines = ["道可道", "", "last"];
  assert.deepEqual(await readLines(writeInput("plain.txt", text)), lines);
  assert.deepEqual(await readLines(writeInput("packed.gz", gzipSync(text))), lines);
  assert.deepEqual(await readLines(writeInput("packed.br", brotliCompressSync(text))), lines);
  assert.deepEqual(await readLines(writeInput("empty.txt", "")), []);
  assert.deepEqual(await readLines(writeInput("empty.br", brotliCompressSync(""))), []);
});

test("FileSpout returns a promise only when it must read from the file", async () => {
  const path = writeInput("many.txt", "line\n".repeat(10_000));
  const { spout, emitted } = await openSpout(new FileSpout(path));
  let promises = 0;
  while (emitted.length < 10_000) {
    const promise = spout.nextTuple();
    if (promise === undefined) continue;
    promises++;
    await promise;
  }
  assert.equal(promises, 1);
});

test("FileSpout replays a failed line, and never an acked one", async () => {
  const path = writeInput("replay.txt", "a\nb\nc\n");
  const { spout, emitted, drain } = await openSpout(new FileSpout(path));
  let failures = 0;
  await drain(({ messageId }) => {
    if (messageId === 2 && failures < 3) {
      failures++;
      spout.fail(2);
    } else {
      spout.ack(messageId as number);
    }
  });
  assert.deepEqual(
    emitted.map(({ values, messageId }) => `${messageId}${values[0]}`),
    ["1a", "2b", "2b", "2b", "2b", "3c"],
  );
  emitted.length = 0;
  await drain();
  assert.deepEqual(emitted, [], "exhausted again, with nothing kept");
});

test("FileSpout reads the same lines however the file was saved, and refuses a damaged one", async () => {
  for (const [form, bytes] of savedForms("red 北京\ngreen\n"))
    assert.deepEqual(await readLines(writeInput("saved.txt", bytes)), ["red 北京", "green"], form);
  const path = writeInput("invalid.txt", Buffer.from("ok\n\xff\n", "latin1"));
  await assert.rejects(readLines(path), {
    code: "SL-TEXT-ENCODING",
    details: { file: path, line: "2", encoding: "utf-8" },
  });
});

test("FileSpout rejects a missing or corrupt file with its path and the cause", async () => {
  const intact = brotliCompressSync("line\n".repeat(1000));
  for (const path of [
    writeInput("torn.br", intact.subarray(0, intact.length - 5)),
    writeInput("no.gz", "not packed"),
    join(folder, "none"),
    join(folder, "none.br"),
  ]) {
    const { drain } = await openSpout(new FileSpout(path));
    await assert.rejects(drain(), (error) => {
      assert.ok(error instanceof StormLabError);
      assert.equal(error.code, "SL-FILE-UNREADABLE");
      assert.equal(error.message, `cannot read ${path}`);
      return error.cause instanceof Error;
    });
  }
});

test("SplitBolt cuts at U+0020 only, leaves empty words out, anchors each word and acks the line", async () => {
  const bolt = await prepareBolt(new SplitBolt());
  const tuple = createTuple([" To  be,\tor\u00a0not\u3000to be "]);
  bolt.execute(tuple);
  assert.deepEqual(
    bolt.emitted.map(({ values }) => values),
    [
      ["To", 1],
      ["be,\tor\u00a0not\u3000to", 1],
      ["be", 1],
    ],
  );
  assertEvery(bolt.emitted, ({ anchors }) => anchors === tuple);
  assert.deepEqual(bolt.acked, [tuple]);
  const empty = createTuple([""]);
  bolt.execute(empty);
  assert.equal(bolt.emitted.length, 3);
  assert.deepEqual(bolt.acked, [tuple, empty]);
});

test("SplitBolt splits a very long line in steps, resets its timeout, and emits the same words", async () => {
  const long = ` ${"word  道 x ".repeat(50_000)}${"y".repeat(200_000)} end`;
  const bolt = await prepareBolt(new SplitBolt());
  const tuple = createTuple([long]);
  bolt.execute(tuple);
  assert.equal(bolt.acked.length, 0, "it gives way before it is done");
  assert.ok(bolt.emitted.length < 40_000);
  await bolt.waitUntilSettled();
  assert.deepEqual(bolt.acked, [tuple]);
  assert.ok(bolt.resets.length > 5 && bolt.resets.every((reset) => reset === tuple), "its timeout is reset meanwhile");
  assert.deepEqual(
    bolt.emitted.map(({ values }) => values[0]),
    long.split(" ").filter((word) => word !== ""),
  );
});

test("CountBolt publishes a live map of its counts", async () => {
  const bolt = await prepareBolt(new CountBolt());
  const counts = getPublished(bolt, "counts") as ReadonlyMap<string, Published>;
  for (const word of ["a", "b", "a"]) bolt.execute(createTuple([word, 1]));
  assert.deepEqual(
    [...counts],
    [
      ["a", 2],
      ["b", 1],
    ],
  );
  assert.equal(bolt.acked.length, 3);
});

test("the topology uses shuffle grouping to split, and fields grouping by word to count", () => {
  const { name, conf, topology } = wordCount([]);
  assert.equal(name, "word-count");
  assert.ok(conf !== undefined);
  const components = topology.description.components.map(({ id, parallelismHint, inputs }) => ({
    id,
    parallelismHint,
    inputs,
  }));
  assert.deepEqual(components, [
    {
      id: "count",
      parallelismHint: 2,
      inputs: [{ componentId: "split", streamId: "default", grouping: { type: "fields", fields: ["word"] } }],
    },
    {
      id: "split",
      parallelismHint: 4,
      inputs: [{ componentId: "spout", streamId: "default", grouping: { type: "shuffle" } }],
    },
    { id: "spout", parallelismHint: 2, inputs: [] },
  ]);
  assert.deepEqual(topology.description.warnings, []);
});

test("the components agree with the independent count on edge-case texts", async () => {
  for (const text of ["", "\n", " \r\n", "a\r\r\n \r", "a\ufeffa\na", "x\ry z"]) {
    const bytes = Buffer.from(text);
    const split = await prepareBolt(new SplitBolt());
    const count = await prepareBolt(new CountBolt());
    for (const line of await readLines(writeInput("odd.txt", bytes))) split.execute(createTuple([line]));
    for (const { values } of split.emitted) count.execute(createTuple(values));
    assert.deepEqual(getPublished(count, "counts"), countWords(bytes).counts, JSON.stringify(text));
  }
});
