/**
 * Races the writer and the reader of a ring buffer. Before and after each atomic operation of one side, the seed may
 * switch to the other. The test must also detect bugs planted in a copy of the source.
 */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { join } from "../../../../src/platform/base/paths.ts";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import * as ringLinks from "../../../../src/storm/transport/rings/links.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const seeds = 200;
const frameCount = 12;
const capacityBytes = 64;
const operations = ["load", "store", "exchange", "add"] as const;

/** Simulates two threads, each with a queue of pending calls. A thread can be interrupted only by the other one. */
class Race {
  readonly due: (() => void)[][] = [[], []];
  readonly #random: SeededRandom;
  readonly #running = new Set<number>();
  readonly #sleepers = new Map<number, () => void>();

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  createThreads(side: number): ConstructorParameters<typeof ringLinks.RingLinks>[0] {
    return {
      wait: (cells, index, seen, woken) => {
        const wake = () => void this.due[side]?.push(woken);
        if (cells[index] === seen) this.#sleepers.set(index, wake);
        else wake();
      },
      notify: (_cells, index) => {
        this.#sleepers.get(index)?.();
        this.#sleepers.delete(index);
      },
    };
  }

  runTurn(side = this.#random.below(2)): void {
    if (this.#running.has(side)) return;
    this.#running.add(side);
    this.due[side]?.shift()?.();
    this.#running.delete(side);
  }

  /** Runs one turn, which the other side may interrupt. */
  step(): void {
    const originals = Object.fromEntries(operations.map((name) => [name, Atomics[name]]));
    const interrupt = () => this.#random.chance(0.3) && this.runTurn();
    for (const name of operations) {
      Reflect.set(Atomics, name, (...args: unknown[]): unknown => {
        interrupt();
        const result: unknown = Reflect.apply(originals[name]!, Atomics, args);
        interrupt();
        return result;
      });
    }
    try {
      this.runTurn();
    } finally {
      Object.assign(Atomics, originals);
    }
  }
}

/** Returns what went wrong, or null. */
async function race(
  { RingLinks, formatRingAddress, createRingMemory }: typeof ringLinks,
  seed: number,
): Promise<string | null> {
  const random = new SeededRandom(seed, "ring");
  const world = new Race(random);
  const memory = createRingMemory(2, capacityBytes);
  const [writer, reader] = [0, 1].map((side) => new RingLinks(world.createThreads(side), memory, side));
  const sent = Array.from({ length: frameCount }, () => Buffer.from(random.bytes(4 + random.below(2 * capacityBytes))));
  const came: Uint8Array[] = [];
  await writer!.pull(formatRingAddress(0), () => {});
  await reader!.pull(formatRingAddress(1), (frame) => came.push(frame));
  const link = writer!.push(formatRingAddress(1));
  const send = (index: number): void => {
    if (index < frameCount) world.due[0]?.push(() => void link.send(sent[index]!).then(() => send(index + 1)));
  };
  send(0);
  while (world.due.some((calls) => calls.length > 0)) {
    world.step();
    await Promise.resolve();
  }
  if (came.some((frame) => !sent.some((each) => each.equals(frame)))) return "a frame is torn";
  if (came.some((frame, index) => !sent[index]?.equals(frame))) return "frames are out of order";
  return came.length < frameCount ? "both sides sleep" : null;
}

async function findFirstFault(links: typeof ringLinks): Promise<string | null> {
  for (let seed = 1; seed <= seeds; seed++) {
    const fault = await race(links, seed);
    if (fault !== null) return fault;
  }
  return null;
}

test("every frame arrives intact and in order, however the reader and the writer interleave", async () => {
  assert.equal(await findFirstFault(ringLinks), null);
});

const publish = "Atomics.store(cells, writtenCell, written + computeChunkBytes(length));";
const release = "Atomics.store(cells, readCell, read + computeChunkBytes(length));";
const plantedBugs: readonly [name: string, fault: string, ...changes: [string, string][]][] = [
  [
    "a wake-up counter that is read after the rings",
    "both sides sleep",
    ["this.#sleep(seen);", "this.#sleep(Atomics.load(this.#bells, this.#slot * bellCells));"],
  ],
  [
    "a writer that does not check for space again after it asks to be woken",
    "both sides sleep",
    ["=== 0) continue;", "=== 0) break;"],
  ],
  [
    "a piece that is published before it is written",
    "a frame is torn",
    [publish, ""],
    ["this.#bytes.set(", `${publish} this.#bytes.set(`],
  ],
  [
    "space that is released before it is read",
    "a frame is torn",
    [release, ""],
    ["frame?.set(", `${release} frame?.set(`],
  ],
  [
    "a reader that takes the newest frame first",
    "frames are out of order",
    ["this.#onFrame(frame);", "this.#drain(from); this.#onFrame(frame);"],
  ],
];

for (const [name, fault, ...changes] of plantedBugs) {
  test(`the seeded interleavings detect a planted bug: ${name}`, async () => {
    await using directory = await createTemporaryDirectory();
    const unapplied = new Set(changes);
    for (const file of ["ring", "links"]) {
      const url = new URL(`../../../../src/storm/transport/rings/${file}.ts`, import.meta.url);
      const source = (await readFile(url, "utf8")).replaceAll("../../../", new URL("../../../", url).href);
      for (const change of changes) if (source.includes(change[0])) unapplied.delete(change);
      const changed = changes.reduce((text, [before, after]) => text.replace(before, after), source);
      await writeFile(join(directory.path, `${file}.mts`), changed.replace("./ring.ts", "./ring.mts"));
    }
    assert.deepEqual([...unapplied], [], "the sources no longer have these lines");
    assert.equal(await findFirstFault(await import(pathToFileURL(join(directory.path, "links.mts")).href)), fault);
  });
}
