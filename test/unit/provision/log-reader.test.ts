/** Tests reading the last entries of a log and following new entries, including across a rotation. */
import assert from "node:assert/strict";
import { appendFile, rename, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { LogReader, parseLogEntries } from "../../../provision/processes/log-reader.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

const formatLine = (second: number, text: string, level = "INFO") =>
  `2026-01-31 12:00:0${second}.000 STDIO print-executor[3, 3] [${level}] ${text}\n`;
const getTexts = (entries: readonly { readonly text: string }[]) => entries.map(({ text }) => text.split("] ").at(-1));
const { fs } = createRealRuntime({ name: "logs", self: { command: [] } });
const acceptAll = () => true;

describe("the log reader", () => {
  it("reads the time of a metrics consumer's line, which has no level", () => {
    const [entry] = parseLogEntries([
      "2026-01-31 12:00:01,000 38705    1769860801\t 127.0.0.2:6710\t 6:seen \tERROR \t6",
    ]);
    assert.deepEqual([entry?.level, entry?.timeMs], [null, Date.UTC(2026, 0, 31, 12, 0, 1)]);
  });

  it("groups a timestamped line and its continuation lines into one entry", () => {
    const entries = parseLogEntries(
      [formatLine(1, "one"), "    at author.ts:1\n", "2026-01-31 12:00:02.000 WARN  nimbus two\n"].join("").split("\n"),
    );
    assert.deepEqual(
      entries.map(({ level, timeMs }) => [level, timeMs]),
      [
        ["INFO", Date.UTC(2026, 0, 31, 12, 0, 1)],
        ["WARN", Date.UTC(2026, 0, 31, 12, 0, 2)],
      ],
    );
    assert.match(entries[0]?.text ?? "", /one\n {4}at author\.ts:1$/);
  });

  it("returns the last entries, including those of the rotated file", async () => {
    await using folder = await createTemporaryDirectory();
    const path = folder.join("worker.log");
    await writeFile(`${path}.1`, formatLine(1, "one") + formatLine(2, "two"));
    await writeFile(path, formatLine(3, "three") + formatLine(4, "four", "ERROR"));
    assert.deepEqual(getTexts(await new LogReader(fs, path).readLast(3, acceptAll)), ["two", "three", "four"]);
    assert.deepEqual(getTexts(await new LogReader(fs, path).readLast(9, ({ level }) => level === "ERROR")), ["four"]);
    assert.deepEqual(await new LogReader(fs, folder.join("none.log")).readLast(3, acceptAll), []);
  });

  it("follows appended lines across a rotation, and returns only complete ones", async () => {
    await using folder = await createTemporaryDirectory();
    const path = folder.join("worker.log");
    await writeFile(path, formatLine(1, "one"));
    const reader = new LogReader(fs, path);
    await reader.readLast(1, acceptAll);
    assert.deepEqual(await reader.readNew(), []);
    const two = Buffer.from(formatLine(2, "二"));
    await appendFile(path, two.subarray(0, two.length - 2));
    assert.deepEqual(await reader.readNew(), [], "half a character is no line");
    await appendFile(path, two.subarray(two.length - 2));
    assert.deepEqual(getTexts(await reader.readNew()), ["二"]);
    await appendFile(path, formatLine(3, "three"));
    await rename(path, `${path}.1`);
    await writeFile(path, formatLine(4, "four"));
    assert.deepEqual(getTexts(await reader.readNew()), ["three", "four"]);
    await writeFile(path, formatLine(5, "5"));
    await reader.readNew();
    await appendFile(path, formatLine(6, "six"));
    assert.deepEqual(getTexts(await reader.readNew()), ["six"]);
  });
});
