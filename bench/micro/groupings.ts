/** Measures how long it takes to find a tuple's task: each grouping over eight tasks, and the hashes that they use. */

import {
  AllRoute,
  CustomRoute,
  FieldsRoute,
  GlobalRoute,
  NoneRoute,
  PartialKeyRoute,
  type Route,
  ShuffleRoute,
  Target,
} from "../../src/storm/executor/groupings.ts";
import { LoadAwareShuffleRoute } from "../../src/storm/executor/load-aware-shuffle.ts";
import { hashString, javaHashCode } from "../../src/storm/topology/index.ts";
import type { MicroCase, MicroCases } from "./harness.ts";
import { batch, createIds, rows, words } from "./parts.ts";

const targets: readonly Target[] = Array.from({ length: 8 }, (_, index) => new Target(index + 1, null));
const mixed: ReadonlyArray<readonly unknown[]> = words.map((word, index) => [word, index, index / 7, true]);
const chosen = [3];

export const groupingCases: MicroCases = {
  "grouping: fields": () => createPickCase(new FieldsRoute(targets, [0])),
  "grouping: fields, four mixed ones": () => createPickCase(new FieldsRoute(targets, [0, 1, 2, 3]), mixed),
  "grouping: shuffle": () => createPickCase(new ShuffleRoute(targets, createIds())),
  "grouping: load-aware shuffle": () =>
    createPickCase(new LoadAwareShuffleRoute(targets, createIds(), { higher: 0.8, lower: 0.2 })),
  "grouping: all": () => createPickCase(new AllRoute(targets)),
  "grouping: global": () => createPickCase(new GlobalRoute(targets)),
  "grouping: none": () => createPickCase(new NoneRoute(targets, createIds())),
  "grouping: partial key": () => createPickCase(new PartialKeyRoute(targets, [0])),
  "grouping: custom": () =>
    createPickCase(new CustomRoute(targets, { prepare: () => {}, chooseTasks: () => chosen }, 1)),
  "hash: a word": () => createSumCase(words, hashString),
  "hash: a list of four": () => createSumCase(mixed, javaHashCode),
};

function createPickCase(route: Route, values = rows): MicroCase {
  return createSumCase(values, (row) => route.pick(row));
}

function createSumCase<T>(items: readonly T[], toNumber: (item: T) => number): MicroCase {
  const run = () => {
    let sum = 0;
    for (let i = 0; i < batch; i++) sum = (sum + toNumber(items[i] as T)) | 0;
    return sum;
  };
  return { operations: batch, run };
}
