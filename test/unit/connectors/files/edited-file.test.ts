/** Finds a spout's place in an edited file, for offsets that the spouts' own tests don't produce. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { crc32 } from "node:zlib";
import { compareVersions } from "../../../../src/connectors/files/edited-file.ts";
import { LineReader } from "../../../../src/connectors/files/line-reader.ts";
import { type ReadPart, summarize } from "../../../../src/connectors/files/read-part.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";

const original = Array.from({ length: 100 }, (_, index) => `${index + 1}\n`).join("");

/** Returns the lines that a spout reads from `edited`, after it has read `original` and resumes at `position`. */
function readRest(edited: Buffer, position = original.length, store = (read: ReadPart) => read): Promise<string> {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "node1" });
  const createReader = () => new LineReader({ runtime, host: null, defersTaskIds: false, reportError() {} }, {});
  const open = (path: string, bytes: Buffer) =>
    runtime.fs.writeFile(path, bytes).then(() => runtime.fs.open(path, "read"));
  const compare = async (): Promise<string> => {
    const read = store(await summarize(createReader(), await open("/a", Buffer.from(original)), "/a", original.length));
    const start = await compareVersions(
      createReader(),
      await open("/b", edited),
      { path: "/b", read, position },
      false,
    );
    return typeof start === "string" ? start : edited.subarray(start.position).toString();
  };
  return world.finish(compare(), { what: "the comparison" });
}

it("resumes at the first unacked line, whether the edit is before or after it", async () => {
  const position = original.indexOf("97\n");
  assert.equal(await readRest(Buffer.from(original.replace("50", "half")), position), "97\n98\n99\n100\n");
  assert.equal(await readRest(Buffer.from(original.replace("98", "nine")), position), "97\nnine\n99\n100\n");
});

it("keeps its place when the line endings or the encoding change", async () => {
  assert.equal(await readRest(Buffer.from(`${original.replaceAll("\n", "\r\n")}new\r\n`)), "new\r\n");
  assert.equal(await readRest(Buffer.from(`\ufeff${original}`, "utf16le")), "");
});

it("keeps the place of an offset that has the first and last lines as its samples", async () => {
  const samples = ["1", "2", "3", "4", "97", "98", "99", "100"].map((line) => crc32(line));
  const edited = Buffer.from(`${original.replace("50", "fifty")}new\n`);
  assert.equal(await readRest(edited, original.length, ({ end, mark }) => ({ end, mark, samples })), "new\n");
});
