/** Tests how the largest entries of a published value are read. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { readPublished } from "../../../../src/storm/executor/published-values.ts";
import type { PublishedEntries } from "../../../../src/storm/topology/index.ts";

const createCounts = (size: number, count: (index: number) => number) =>
  new Map(Array.from({ length: size }, (_, index) => [`w${index}`, count(index)]));
const add = (numbers: readonly number[]) => numbers.reduce((sum, number) => sum + number, 0);

describe("a published value", () => {
  it("keeps the members of a set and the time of a date", () => {
    assert.deepEqual(readPublished([new Set(["x", "y"]), new Date(0)], 3).value, [["x", "y"], new Date(0)]);
  });

  it("is kept in full up to 10,000 entries, whatever the limit", () => {
    const counts = createCounts(10_000, (index) => index);
    assert.deepEqual(readPublished(counts, 3), { value: counts, omission: null });
  });

  it("is otherwise cut to its largest numbers, with the exact count and sum of the rest", async () => {
    const sizes = fc.integer({ min: 10_001, max: 35_000 });
    const limits = fc.constantFrom(1, 100, 10_000, 12_000);
    const property = fc.property(sizes, limits, fc.constantFrom(0, 1, -1, 7919), (size, limit, step) => {
      const counts = createCounts(size, (index) => (index * step) % 20_011);
      const sorted = [...counts].sort((a, b) => b[1] - a[1]);
      const rest = sorted.slice(limit).map(([, count]) => count);
      assert.deepEqual(readPublished(counts, limit), {
        value: new Map(sorted.slice(0, limit)),
        omission: rest.length === 0 ? null : { entries: rest.length, sum: add(rest) },
      });
    });
    await fc.assert(property, { numRuns: 25 });
  });

  it("reads only the keys that it keeps from a state with a million entries", () => {
    const formatted: number[] = [];
    const entries: PublishedEntries<number> = {
      forEach: (visit) => {
        for (let index = 0; index < 1_000_000; index++) visit(index === 500 ? 9 : 1, index);
      },
      formatKey: (index) => {
        formatted.push(index);
        return `w${index}`;
      },
    };
    assert.deepEqual(readPublished(entries, 2).omission, { entries: 999_998, sum: 999_998 });
    assert.deepEqual(formatted, [500, 0]);
  });

  it("is read like a Map if it is a KeyValueState", () => {
    const entries: [unknown, number][] = [[["north", 1], 2]];
    const state = { put: () => {}, [Symbol.iterator]: () => entries.values() };
    for (const limit of [5, Number.POSITIVE_INFINITY])
      assert.deepEqual(readPublished(state, limit).value, new Map([['["north",1]', 2]]));
  });

  it("keeps the first entries of a long list, and a non-numeric entry of a mixed map", () => {
    const list = Array.from({ length: 20_000 }, (_, index) => index);
    assert.deepEqual(readPublished(list, 2), { value: [0, 1], omission: { entries: 19_998, sum: 0 } });
    const mixed = { ...Object.fromEntries(createCounts(20_000, () => 1)), last: "text" };
    assert.deepEqual(readPublished(mixed, 1).value, new Map([["last", "text"]]));
  });

  it("is marked as truncated when a nested value is truncated", () => {
    assert.deepEqual(readPublished({ task: createCounts(20_000, (index) => index) }, 1), {
      value: new Map([["task", new Map([["w19999", 19_999]])]]),
      omission: { entries: 0, sum: 0 },
    });
  });
});
