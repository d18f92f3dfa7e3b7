/** Tests what storm-lab's `storm.py` writes, and that it holds nothing back while it waits. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { test } from "node:test";
import { jsonCodec } from "../../../src/platform/wire/multilang/index.ts";
import { createTemporaryDirectory, repositoryRoot, timeouts } from "../../kit/index.ts";

const echo = `
import storm
class Echo(storm.BasicBolt):
    def process(self, tup):
        storm.emit(tup.values)
        storm.emit(tuple(tup.values), stream="other", directTask=7)
Echo().run()`;

/** The slow tuple takes until the input is closed. */
const blocking = `
import os, storm
class Blocking(storm.BasicBolt):
    def process(self, tup):
        storm.emit(tup.values)
        if tup.values == ["slow"]:
            os.read(0, 1)
            os._exit(0)
Blocking().run()`;

const rows = [
  [],
  ['引号 " \\ \nend\n', -3],
  [true, null, 1.5],
  ["big", 2n ** 70n],
  [{ list: [1] }],
  ["x".repeat(200_000)],
];

/** Gives a bolt all tuples at once, and returns its messages. Its input stays open until it has sent `count`. */
async function runBolt(script: string, tuples: readonly unknown[][], count: number): Promise<unknown[]> {
  await using directory = await createTemporaryDirectory();
  const child = spawn("python3", ["-B", "-c", script], {
    cwd: join(repositoryRoot, "src/storm/multilang"),
    stdio: ["pipe", "pipe", "inherit"],
    timeout: timeouts.command,
  });
  const exited = once(child, "exit");
  const writer = jsonCodec.createWriter();
  writer.write({ conf: {}, context: {}, pidDir: directory.path });
  for (const [id, tuple] of tuples.entries())
    writer.write({ id: `${id}`, comp: "a", stream: "default", task: 1, tuple });
  child.stdin.write(writer.take());
  const reader = jsonCodec.createReader();
  const messages: unknown[] = [];
  for await (const bytes of child.stdout) {
    reader.push(bytes as Uint8Array);
    for (let message = reader.next(); message !== undefined; message = reader.next()) messages.push(message);
    if (messages.length > count) child.stdin.end();
  }
  assert.deepEqual(await exited, [0, null]);
  return messages.slice(1);
}

test("storm.py emits every kind of value, and acks while its input stays open", async () => {
  const expected = rows.flatMap((tuple, id) => [
    { command: "emit", tuple, anchors: [`${id}`], need_task_ids: false },
    { command: "emit", tuple, anchors: [`${id}`], stream: "other", task: 7 },
    { command: "ack", id: `${id}` },
  ]);
  assert.deepEqual(await runBolt(echo, rows, expected.length), expected);
});

test("storm.py sends its output while the bolt is busy with a slow tuple", async () => {
  const expected = [
    { command: "emit", tuple: ["quick"], anchors: ["0"], need_task_ids: false },
    { command: "ack", id: "0" },
    { command: "emit", tuple: ["slow"], anchors: ["1"], need_task_ids: false },
  ];
  assert.deepEqual(await runBolt(blocking, [["quick"], ["slow"]], expected.length), expected);
});
