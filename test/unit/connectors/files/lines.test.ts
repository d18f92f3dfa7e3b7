import assert from "node:assert/strict";
import { describe, it } from "node:test";
import fc from "fast-check";
import { endOfLines, type Line, markAt, readLines } from "../../../../src/connectors/files/lines.ts";
import type { FileHandle } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";

const mebibyte = 1024 * 1024;

/** Opens a file with these bytes on a simulated disk. */
async function withFile(text: string, body: (file: FileHandle) => Promise<void>): Promise<void> {
  const world = new SimulatedWorld({ seed: 1 });
  const { fs } = world.start({ host: "a" }).runtime;
  const test = async (): Promise<void> => {
    await fs.writeFile("/file", Buffer.from(text));
    const file = await fs.open("/file", "read");
    await body(file);
  };
  await world.finish(test(), { what: "the test's body", deadlineMs: 3_600_000 });
}

async function readAll(file: FileHandle, bytes: number): Promise<Line[]> {
  const all: Line[] = [];
  for (let from = 0; ; ) {
    const to = await endOfLines(file, from, { bytes, takesRest: true });
    if (to === from) return all;
    all.push(...(await readLines(file, from, to)));
    from = to;
  }
}

const piece = fc.oneof(
  fc.constantFrom("\n", "\r\n", "\r", "ä", "😀", ""),
  fc.string({ unit: "grapheme", maxLength: 20 }),
);

describe("lines of a file", () => {
  it("are split at newlines for any read size, and can be reread by their offsets", () =>
    fc.assert(
      fc.asyncProperty(fc.array(piece, { maxLength: 40 }), fc.integer({ min: 1, max: 60 }), async (pieces, bytes) => {
        const text = `x${pieces.join("")}`;
        await withFile(text, async (file) => {
          const lines = await readAll(file, bytes);
          const expected = text.split("\n");
          if (expected.at(-1) === "") expected.pop();
          const withoutReturn = expected.map((line, index) =>
            index < text.split("\n").length - 1 ? line.replace(/\r$/, "") : line,
          );
          assert.deepEqual(
            lines.map((line) => line.text),
            withoutReturn,
          );
          for (const [index, line] of lines.entries()) assert.equal(line.from, lines[index - 1]?.to ?? 0);
          assert.equal(lines.at(-1)?.to, Buffer.byteLength(text));
          const half = lines.slice(lines.length >> 1);
          assert.deepEqual(await readLines(file, half[0]!.from, half.at(-1)!.to), half);
        });
      }),
      { numRuns: 200 },
    ));

  it("end at the last newline, or at the end of the file when an unfinished line is accepted", () =>
    withFile("one\ntwo", async (file) => {
      const ends = [0, 4, 7, 9].map(async (from) => [
        await endOfLines(file, from, { takesRest: false }),
        await endOfLines(file, from, { takesRest: true }),
      ]);
      assert.deepEqual(await Promise.all(ends), [
        [4, 7],
        [4, 7],
        [7, 7],
        [9, 9],
      ]);
    }));

  it("are split between characters when they are too long", () =>
    withFile(`${"€".repeat(mebibyte)}\nend`, async (file) => {
      const lines = await readAll(file, mebibyte);
      const pieces = lines.slice(0, -1).map(({ text }) => text);
      assert.equal(pieces.length, 4);
      assert.equal(pieces.join(""), "€".repeat(mebibyte));
    }));

  it("drop a byte order mark at the start of the file only", () =>
    withFile("\ufeffa\n\ufeffb\n", async (file) => {
      const lines = await readAll(file, mebibyte);
      assert.deepEqual(
        lines.map(({ text }) => text),
        ["a", "\ufeffb"],
      );
    }));

  it("have a fingerprint at each offset, which is repeatable and differs between offsets", () =>
    withFile("2026-01-01 one\n2026-01-02 two\n", async (file) => {
      const marks = new Set(await Promise.all([0, 1, 15, 30].map((position) => markAt(file, position))));
      assert.equal(marks.size, 4);
      assert.equal(await markAt(file, 15), await markAt(file, 15));
    }));
});
