/** Measures a tuple's path within a worker: creation, delivery, queueing, sampling, and its ids. */

import { RotatingMap } from "../../src/platform/base/index.ts";
import { LongMap } from "../../src/platform/base/long-map.ts";
import { SeededRandom } from "../../src/runtime/index.ts";
import type { ExecutorQueue } from "../../src/storm/executor/executor-queue.ts";
import { GlobalRoute, Target } from "../../src/storm/executor/groupings.ts";
import { OutStream, TaskOutputs } from "../../src/storm/executor/outputs.ts";
import { Sampler } from "../../src/storm/executor/stats.ts";
import { Root, TaskTuple } from "../../src/storm/executor/tuple.ts";
import type { MicroCase, MicroCases } from "./harness.ts";
import { batch, createIdBatch, createIds, createQueue, loop, rows, stream } from "./parts.ts";

const words = stream(0, "default", 1);

export const tupleCases: MicroCases = {
  "tuple: emitted, taken from its queue": () =>
    createEmitCase((outputs, out, values) => outputs.emitUntracked(out, values)),
  "tuple: the same, anchored": () => {
    const anchor = new TaskTuple(["sentence"], words, 1, 2, new Root(1, 2), 3, 4);
    return createEmitCase((outputs, out, values) => outputs.emitAnchored(out, values, anchor));
  },
  "queue: push and shift": () => {
    const queue = createQueue();
    const tuple = new TaskTuple(["word"], words, 1, 2, null, 0, 0);
    const run = () => {
      for (let i = 0; i < batch; i++) queue.push(tuple);
      return drain(queue);
    };
    return { operations: batch, run, bare: ["an array", () => passThroughArray(() => tuple)] };
  },
  "map of ids: set, get, take": () => createLookupCase(new LongMap<object>()),
  "rotating map of ids: set, get, take": () => createLookupCase(new RotatingMap<object>(3)),
  "id of an edge": () => {
    const ids = createIds();
    const next = () => {
      ids.next();
      return ids.hi ^ ids.lo;
    };
    const random = () => (Math.random() * 2 ** 32) ^ (Math.random() * 2 ** 32);
    return { operations: batch, run: () => fold(next), bare: ["Math.random, twice", () => fold(random)] };
  },
  "sampler: hit, one in twenty": () => {
    const random = new SeededRandom(1);
    const sampler = new Sampler(0.05, (bound) => random.below(bound));
    return { operations: batch, run: () => fold(() => (sampler.shouldSample() ? 1 : 0)) };
  },
};

/** Emits one tuple after the other to a task in the same worker. */
function createEmitCase(
  emit: (outputs: TaskOutputs, out: OutStream, values: readonly unknown[]) => unknown,
): MicroCase {
  const queue = createQueue();
  const out = new OutStream(words, [new GlobalRoute([new Target(2, queue)])], new Map());
  const outputs = new TaskOutputs(1, { send: () => {} }, createIds(), loop);
  outputs.connect([out]);
  const run = () => {
    for (let i = 0; i < batch; i++) emit(outputs, out, rows[i] as readonly unknown[]);
    return drain(queue);
  };
  const runBare = () =>
    passThroughArray((i) => ({ size: 1, values: rows[i], stream: words, sourceTask: 1, targetTask: 2 }));
  return { operations: batch, run, bare: ["plain objects in an array", runBare] };
}

function drain(queue: ExecutorQueue): number {
  let size = 0;
  for (let tuple = queue.shift(); tuple !== undefined; tuple = queue.shift()) size += tuple.size;
  return size;
}

const list: Array<{ readonly size: number }> = [];

function passThroughArray(make: (index: number) => { readonly size: number }): number {
  for (let i = 0; i < batch; i++) list.push(make(i));
  let size = 0;
  for (let i = 0; i < batch; i++) size += (list[i] as { readonly size: number }).size;
  list.length = 0;
  return size;
}

function createLookupCase(map: LongMap<object> | RotatingMap<object>): MicroCase {
  const ids = createIdBatch();
  const value = {};
  const run = () => {
    let found = 0;
    for (const [hi, lo] of ids) map.set(hi, lo, value);
    for (const [hi, lo] of ids) if (map.get(hi, lo) === value) found++;
    for (const [hi, lo] of ids) if (map.take(hi, lo) === value) found++;
    return found;
  };
  const plain = new Map<number, object>();
  const runBare = () => {
    let found = 0;
    for (const [, lo] of ids) plain.set(lo, value);
    for (const [, lo] of ids) if (plain.get(lo) === value) found++;
    for (const [, lo] of ids) if (plain.delete(lo)) found++;
    return found;
  };
  return { operations: batch, run, bare: ["a Map of half the id", runBare] };
}

function fold(next: () => number): number {
  let all = 0;
  for (let i = 0; i < batch; i++) all ^= next();
  return all;
}
