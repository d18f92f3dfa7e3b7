import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { openSavepointFile, parseEntries, writeSavepointFile } from "../../../../src/storm/savepoint/index.ts";
import { formatEntries } from "../../../../src/storm/savepoint/protocol.ts";
import type { SavedEntry } from "../../../../src/storm/topology/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const { fs } = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
const contents: readonly (readonly SavedEntry[])[] = [
  [
    ['"风暴"', "1"],
    ['"a\\tb"', '{"text":"a\\nb"}'],
  ],
  [],
  [["[1]", "2"]],
];
const bytes = contents.map(formatEntries);
const header = {
  topologyName: "words",
  createdAtMs: 1,
  sections: contents.map((entries, taskIndex) => {
    return {
      kind: "bolt",
      component: "count",
      taskIndex,
      tasks: 3,
      entries: entries.length,
      bytes: bytes[taskIndex]?.length ?? 0,
    } as const;
  }),
};

/** Each byte is a chunk, so lines and characters are split everywhere. */
async function* split(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) for (const byte of chunk) yield Uint8Array.of(byte);
}

const readSection = (index: number) => split(bytes.slice(index, index + 1));

describe("a savepoint file", () => {
  it("returns the entries of each section", async () => {
    await using directory = await createTemporaryDirectory();
    const path = directory.join("words.savepoint");
    assert.equal(await writeSavepointFile(fs, path, header, readSection), (await readFile(path)).length);
    await using file = await openSavepointFile(fs, path);
    assert.deepEqual(file.sections, header.sections);
    for (const [index, expected] of contents.entries()) {
      const found: SavedEntry[] = [];
      for await (const entries of parseEntries(split(file.readSection(index)))) found.push(...entries);
      assert.deepEqual(found, expected);
    }
  });

  it("is refused when it is truncated anywhere, or when any byte has changed", async () => {
    await using directory = await createTemporaryDirectory();
    const path = directory.join("words.savepoint");
    await writeSavepointFile(fs, path, header, readSection);
    const whole = await readFile(path);
    for (let at = 0; at < whole.length; at++) {
      for (const damaged of [whole.subarray(0, at), whole.map((byte, index) => (index === at ? byte ^ 1 : byte))]) {
        await writeFile(path, damaged);
        await assert.rejects(openSavepointFile(fs, path), { code: "SL-SAVEPOINT-FILE" }, `byte ${at}`);
      }
    }
  });

  it("is refused if a task could not load it, although its checksum is right", async () => {
    await using directory = await createTemporaryDirectory();
    const path = directory.join("words.savepoint");
    const progress = JSON.stringify(JSON.stringify({ currtx: 2, metadata: { 1: {} }, plans: {} }));
    const cases: readonly (readonly [change: object, entry: SavedEntry])[] = [
      [{ kind: "bolt" }, ['"a"', "{"]],
      [{ kind: "trident" }, ['"a"', "1"]],
      [{ kind: "window" }, ["{}", "[]"]],
      [{ kind: "kafka" }, ['"lines-0"', "{}"]],
      [{ kind: "files" }, ['"12"', '{"position":1}']],
      [{ kind: "positions" }, ['"lines/coordinator"', progress]],
      [{ kind: "other" }, ['"a"', "1"]],
      [{ entries: 2 }, ['"a"', "1"]],
      [{ bytes: 1 }, ['"a"', "1"]],
      [{ taskIndex: 1 }, ['"a"', "1"]],
    ];
    for (const [change, entry] of cases) {
      const text = formatEntries([entry]);
      const section = {
        kind: "bolt",
        component: "count",
        taskIndex: 0,
        tasks: 1,
        entries: 1,
        bytes: text.length,
      } as const;
      await writeSavepointFile(fs, path, { ...header, sections: [{ ...section, ...change }] }, () => split([text]));
      await assert.rejects(openSavepointFile(fs, path), { code: "SL-SAVEPOINT-FILE" }, JSON.stringify(change));
    }
  });

  it("does not exist if a section fails", async () => {
    await using directory = await createTemporaryDirectory();
    const fail = (index: number) => (index === 2 ? assert.fail("nimbus is away") : readSection(index));
    await assert.rejects(writeSavepointFile(fs, directory.join("words.savepoint"), header, fail), /nimbus is away/);
    assert.deepEqual(await readdir(directory.path), []);
  });
});
