/** Parts that the cases share: words, ids, and the pieces of a worker that they need. */
import { SeededRandom } from "../../src/runtime/index.ts";
import { EdgeIds } from "../../src/storm/executor/edge-ids.ts";
import { ExecutorQueue } from "../../src/storm/executor/executor-queue.ts";
import { Loop } from "../../src/storm/executor/loop.ts";
import { StreamInfo } from "../../src/storm/executor/plan.ts";

/** The number of operations of most cases. */
export const batch = 1024;

/** Test words. They are decoded from bytes, like text from a socket, because V8 optimizes string literals. */
export const words: readonly string[] = Array.from({ length: batch }, (_, index) =>
  Buffer.from(`word-${index}`).toString("latin1"),
);
/** The values of tuples with one field. */
export const rows: ReadonlyArray<readonly unknown[]> = words.map((word) => [word]);

const noTimer = { cancel: () => {} };
/** The loop needs no timers, because it is never idle. */
export const loop = new Loop({ after: () => noTimer, every: () => noTimer, soon: () => {} }, () => false);

export function createIds(): EdgeIds {
  return new EdgeIds(new SeededRandom(1));
}

export function createQueue(): ExecutorQueue {
  return new ExecutorQueue(16 * batch, { onFull: () => {}, onDrained: () => {} }, loop);
}

export function stream(index: number, streamId: string, fields: number): StreamInfo {
  const names = Array.from({ length: fields }, (_, field) => `field${field}`);
  return new StreamInfo(index, "component", streamId, names, false);
}

/** Returns one 64-bit id for each operation of a batch, as its high and low 32 bits. */
export function createIdBatch(): ReadonlyArray<readonly [hi: number, lo: number]> {
  const ids = createIds();
  return words.map(() => {
    ids.next();
    return [ids.hi, ids.lo];
  });
}
