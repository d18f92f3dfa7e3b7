/**
 * Measures the codec between workers, compared with JSON.
 * An operation is a tuple, and a frame has as many tuples as that of a busy worker.
 */
import { FrameReader, FrameWriter } from "../../src/platform/wire/tuple/index.ts";
import type { MicroCase, MicroCases } from "./harness.ts";
import { rows, words } from "./parts.ts";

type Rows = ReadonlyArray<readonly unknown[]>;

const mixed: Rows = words.map((word, index) => [word, index, index / 7, index % 2 === 0, null, [word, index]]);
const large: Rows = words.slice(0, 6).map((word) => [Buffer.alloc(10_000, word).toString("latin1")]);
const contents: readonly (readonly [name: string, rows: Rows])[] = [
  ["words", rows],
  ["six mixed fields", mixed],
  ["10 KB", large],
];

export const frameCases: MicroCases = Object.fromEntries(
  contents.flatMap(([name, each]) => [
    [`frame written: ${name}`, () => createWriteCase(each)],
    [`frame read: ${name}`, () => createReadCase(each)],
    [`frame there and back: ${name}`, () => createRoundTripCase(each)],
  ]),
);

function createWriteCase(all: Rows): MicroCase {
  const write = createWriter(all);
  return { operations: all.length, run: () => write().length, bare: ["JSON", () => toJson(all).length] };
}

function createReadCase(all: Rows): MicroCase {
  const read = createReader();
  const frame = createWriter(all)();
  const json = toJson(all);
  return { operations: all.length, run: () => read(frame), bare: ["JSON", () => countValues(json)] };
}

function createRoundTripCase(all: Rows): MicroCase {
  const write = createWriter(all);
  const read = createReader();
  return { operations: all.length, run: () => read(write()), bare: ["JSON", () => countValues(toJson(all))] };
}

function createWriter(all: Rows): () => Uint8Array {
  const writer = new FrameWriter({ topology: 1, session: 2, sender: 3 });
  return () => {
    const header = { targetTask: 2, sourceTask: 1, stream: 0, rootHi: 0, rootLo: 0, edgeHi: 0, edgeLo: 0, more: null };
    for (let i = 0; i < all.length; i++) writer.append({ ...header, values: all[i] as readonly unknown[] });
    return writer.finish();
  };
}

/** Returns a function that decodes a frame and counts its values. */
function createReader(): (frame: Uint8Array) => number {
  const reader = new FrameReader();
  let count = 0;
  const sink = {
    onTuple: ({ values }: { readonly values: readonly unknown[] }) => {
      count += values.length;
    },
  };
  return (frame) => {
    reader.read(frame, sink);
    return count;
  };
}

function toJson(all: Rows): Buffer {
  return Buffer.from(JSON.stringify(all));
}

function countValues(json: Buffer): number {
  let count = 0;
  for (const values of JSON.parse(json.toString()) as Rows) count += values.length;
  return count;
}
