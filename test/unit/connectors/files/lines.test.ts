import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import type { FileSpoutOptions } from "../../../../src/connectors/files/file-options.ts";
import { LineReader } from "../../../../src/connectors/files/line-reader.ts";
import { decodeBlock, type Line } from "../../../../src/connectors/files/lines.ts";
import { markAt } from "../../../../src/connectors/files/read-part.ts";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import type { FileHandle, Runtime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { encodeGbk, savedForms } from "../../../kit/saved-text.ts";

const mebibyte = 1024 * 1024;

/** Reads a file as a spout on a cluster does. */
class Reading {
  readonly errors: StormLabError[] = [];
  readonly #file: FileHandle;
  readonly #reader: LineReader;
  position = 0;

  constructor(runtime: Runtime, file: FileHandle, options: FileSpoutOptions = {}) {
    const reportError = (error: Error) => void this.errors.push(error as StormLabError);
    this.#file = file;
    this.#reader = new LineReader({ runtime, host: "a", defersTaskIds: false, reportError }, options);
  }

  async readLines(takesRest = true): Promise<Line[]> {
    const blocks: Line[][] = [];
    for (;;) {
      const block = await this.#reader.read(this.#file, { path: "/file", from: this.position, takesRest });
      if (block === null) return blocks.flat();
      blocks.push(decodeBlock(block));
      this.position = block.from + block.bytes.length;
    }
  }

  async readTexts(takesRest = true): Promise<unknown[]> {
    return (await this.readLines(takesRest)).map(({ text }) => text);
  }
}

/** Opens a file with these bytes on a simulated disk. */
async function withFile(
  content: string | Uint8Array,
  body: (file: FileHandle, runtime: Runtime) => Promise<void>,
): Promise<void> {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "a" });
  const test = async (): Promise<void> => {
    await runtime.fs.writeFile("/file", Buffer.from(content));
    await body(await runtime.fs.open("/file", "read"), runtime);
  };
  await world.finish(test(), { what: "the test's body", deadlineMs: 3_600_000 });
}

/** In UTF-16, 上 and 《 have the byte of a line feed, and 一 a zero byte. */
const piece = fc.oneof(
  fc.constantFrom("\n", "\r\n", "\r", "ä", "😀", "", "上一", "一《", "\u0a41一"),
  fc.string({ unit: "grapheme", maxLength: 20 }),
);

describe("lines of a file", () => {
  it("are split at newlines, and can be read again from each offset", () =>
    fc.assert(
      fc.property(fc.array(piece, { maxLength: 40 }), fc.nat(2), async (pieces, form) => {
        const text = `x\n${pieces.join("")}`;
        const wide = () => Buffer.from(`\ufeff${text}`, "utf16le");
        const bytes = [Buffer.from(text), wide(), wide().swap16()][form]!;
        await withFile(bytes, async (file, runtime) => {
          const lines = await new Reading(runtime, file).readLines();
          assert.deepEqual(
            lines.map((line) => line.text),
            text.replace(/\r?\n$/, "").split(/\r?\n/),
          );
          for (const [index, line] of lines.entries()) assert.equal(line.from, lines[index - 1]?.to ?? 0);
          assert.equal(lines.at(-1)?.to, bytes.length);
          const half = lines.slice(lines.length >> 1);
          const resumed = new Reading(runtime, file);
          resumed.position = half[0]!.from;
          assert.deepEqual(await resumed.readLines(), half);
        });
      }),
      { numRuns: 200 },
    ));

  it("are the same however the file was saved, also after a long ASCII part", async () => {
    const lines = ["a".repeat(mebibyte - 9), "学习", "北京 上海", "b".repeat(3 * mebibyte), "实时"];
    for (const [form, bytes] of savedForms(`${lines.join("\n")}\n`))
      await withFile(bytes, async (file, runtime) => {
        assert.ok((await new Reading(runtime, file).readTexts()).join("|") === lines.join("|"), form);
      });
  });

  it("are the same when the file grows byte by byte, and when the spout restarts", async () => {
    for (const [form, bytes] of savedForms("one\n北京 上海\n学习\n"))
      for (const restarts of [false, true])
        await withFile("", async (file, runtime) => {
          const writer = await runtime.fs.open("/file", "append");
          let reading = new Reading(runtime, file);
          const texts: unknown[] = [];
          for (const [at, byte] of bytes.entries()) {
            await writer.write(Uint8Array.of(byte), at);
            if (restarts) reading = Object.assign(new Reading(runtime, file), { position: reading.position });
            texts.push(...(await reading.readTexts(false)));
          }
          assert.deepEqual(texts, ["one", "北京 上海", "学习"], form);
        });
  });

  it("end at a lone CR if the first one does, however the file grows", async () => {
    const text = "one\r北京 上海\r\r学习\r\nlast\n";
    const wide = () => Buffer.from(`\ufeff${text}`, "utf16le");
    for (const bytes of [Buffer.from(text), encodeGbk(text), wide(), wide().swap16()])
      for (const step of [1, bytes.length])
        await withFile("", async (file, runtime) => {
          const reading = new Reading(runtime, file);
          const texts: unknown[] = [];
          for (let size = step; size <= bytes.length; size += step) {
            await runtime.fs.writeFile("/file", bytes.subarray(0, size));
            texts.push(...(await reading.readTexts(false)));
          }
          assert.deepEqual(texts, ["one", "北京 上海", "", "学习", "last"]);
        });
  });

  it("are none in a file that has only a byte order mark", async () => {
    for (const [form, bytes] of savedForms(""))
      await withFile(bytes, async (file, runtime) => {
        const reading = new Reading(runtime, file);
        assert.deepEqual([await reading.readTexts(), reading.position], [[], bytes.length], form);
      });
  });

  it("continue after a position in the middle of a UTF-16 line feed", () =>
    withFile(Buffer.from("\ufeffa\nb\n", "utf16le"), async (file, runtime) => {
      const reading = Object.assign(new Reading(runtime, file), { position: 5 });
      assert.deepEqual(await reading.readLines(), [{ text: "b", from: 5, to: 10 }]);
    }));

  it("are in the stated encoding", () =>
    withFile(encodeGbk("学习\r\n"), async (file, runtime) => {
      assert.deepEqual(await new Reading(runtime, file, { encoding: "GBK" }).readTexts(), ["学习"]);
      assert.deepEqual(await new Reading(runtime, file, { encoding: "bytes" }).readTexts(), [encodeGbk("学习")]);
    }));

  it("stop before a line that is too long, damaged or in another encoding, and name it", async () => {
    const start = Buffer.from("one\n北京\n");
    for (const [code, line] of [
      ["SL-FILE-LINE", Buffer.alloc(16 * mebibyte + 1, "a")],
      ["SL-FILE-ENCODING", Buffer.of(0xff)],
      ["SL-FILE-ENCODING", encodeGbk("上海")],
    ] as const)
      await withFile(Buffer.concat([start, line, Buffer.from("\nlast\n")]), async (file, runtime) => {
        const reading = new Reading(runtime, file);
        assert.deepEqual(await reading.readTexts(), ["one", "北京"]);
        assert.deepEqual(
          reading.errors.map(({ code, details }) => [code, details.file, details.line]),
          [[code, "/file", "3"]],
        );
      });
  });

  it("are read in a stated GB 18030 even if they are also valid UTF-8", () =>
    withFile(Buffer.from("上海\n"), async (file, runtime) => {
      assert.deepEqual(await new Reading(runtime, file, { encoding: "gb18030" }).readTexts(), ["涓婃捣"]);
    }));

  it("stop where a GBK file continues in UTF-8", () =>
    withFile(encodeGbk("北京\n"), async (file, runtime) => {
      const reading = new Reading(runtime, file);
      assert.deepEqual(await reading.readTexts(), ["北京"]);
      await (await runtime.fs.open("/file", "append")).write(Buffer.from("上海\n"), 5);
      assert.deepEqual([await reading.readTexts(), reading.errors[0]?.code], [[], "SL-FILE-ENCODING"]);
    }));

  it("have a fingerprint at each offset, which is repeatable and differs between offsets", () =>
    withFile("2026-01-01 one\n2026-01-02 two\n", async (file) => {
      const marks = new Set(await Promise.all([0, 1, 15, 30].map((position) => markAt(file, position))));
      assert.equal(marks.size, 4);
      assert.equal(await markAt(file, 15), await markAt(file, 15));
    }));
});

it("an unterminated last line waits for the program that is writing it", () =>
  withFile("a\nb", async (file, runtime) => {
    const fs = Object.assign(Object.create(runtime.fs), { isOpenForWriting: async () => true });
    assert.deepEqual(await new Reading({ ...runtime, fs }, file).readTexts(), ["a"]);
  }));

it("a line ending that follows an emitted last line is not an empty line", async () => {
  for (const [form, before] of savedForms("南京"))
    await withFile(before, async (file, runtime) => {
      const reading = new Reading(runtime, file);
      assert.deepEqual(await reading.readTexts(), ["南京"], form);
      await runtime.fs.writeFile("/file", savedForms("南京\n上海\n\n").get(form) ?? Buffer.alloc(0));
      assert.deepEqual(await reading.readTexts(), ["上海", ""], form);
      assert.deepEqual(reading.errors, [], form);
    });
});

it("text that is added to an emitted last line is reported, but not the first text after a byte order mark", async () => {
  for (const [start, codes] of [
    ["南京,1", ["SL-FILE-LINE-EXTENDED"]],
    ["", []],
  ] as const)
    for (const [form, before] of savedForms(start))
      await withFile(before, async (file, runtime) => {
        const reading = new Reading(runtime, file);
        await reading.readTexts();
        await runtime.fs.writeFile("/file", savedForms("南京,15\n").get(form) ?? Buffer.alloc(0));
        await reading.readTexts();
        assert.deepEqual(
          reading.errors.map(({ code }) => code),
          codes,
          form,
        );
      });
});

it("lines that PowerShell has appended in UTF-16 are refused", () =>
  withFile(Buffer.concat([Buffer.from("a,1\r\n"), Buffer.from("a,10\r\n", "utf16le")]), async (file, runtime) => {
    const reading = new Reading(runtime, file);
    assert.deepEqual(await reading.readTexts(), ["a,1"]);
    assert.equal(reading.errors[0]?.code, "SL-FILE-ENCODING");
  }));

it("the byte order marks of joined files are dropped", async () => {
  for (const encoding of ["utf8", "utf16le"] as const)
    await withFile(Buffer.from("\ufeffa\r\n\ufeffa\r\n", encoding), async (file, runtime) => {
      assert.deepEqual(await new Reading(runtime, file).readTexts(), ["a", "a"], encoding);
    });
});
