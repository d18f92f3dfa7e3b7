/** Compares the rule for changed windows with what the first windows after the change really contain. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { Count, Duration } from "../../../../src/index.ts";
import { needsReleasedTuples } from "../../../../src/storm/stateful/windowing/window-change.ts";
import { type WindowShape, Windows } from "../../../../src/storm/stateful/windowing/windows.ts";

const listShapes = (of: (value: number) => Count | Duration): WindowShape[] =>
  [2, 3, 6].flatMap((length) =>
    [2, 3, 6].flatMap((slide) => (slide > length ? [] : { length: of(length), slide: of(slide) })),
  );

/** Sends one tuple per millisecond, and changes the shape after `lastMs`. */
function hasShortWindow(before: WindowShape, after: WindowShape, lastMs: number): boolean {
  const old = new Windows<number>(before, 0, () => {});
  for (let atMs = 1; atMs <= lastMs; atMs++) old.add(atMs, atMs);
  while (old.next(lastMs + 1) !== null);
  const next = new Windows<number>(after, 0, () => {});
  next.resumed = { seen: new Set(old.items.slice(0, old.seen)), endMs: old.endMs };
  for (const atMs of old.items) next.add(atMs, atMs);
  for (let atMs = lastMs + 1; atMs <= 60; atMs++) next.add(atMs, atMs);
  return (next.next(61)?.items.length ?? 0) < after.length.value;
}

it("every change that is allowed leaves the first window complete", () => {
  for (const shapes of [listShapes(Duration.of), listShapes(Count.of)])
    for (const before of shapes)
      for (const after of shapes.filter((each) => !needsReleasedTuples(before, each, true)))
        for (let lastMs = 12; lastMs < 18; lastMs++)
          assert.equal(hasShortWindow(before, after, lastMs), false, JSON.stringify({ before, after, lastMs }));
});

it("a tumbling time window may be divided but not lengthened, and Java can't shorten a sliding one", () => {
  const shape = (length: number, slide = length) => ({ length: Duration.of(length), slide: Duration.of(slide) });
  assert.equal(hasShortWindow(shape(2), shape(6), 15), true);
  assert.equal(needsReleasedTuples(shape(2), shape(6), true), true);
  assert.equal(needsReleasedTuples(shape(6), shape(2), false), false);
  assert.equal(needsReleasedTuples(shape(6, 2), shape(6, 2), false), false);
  assert.equal(needsReleasedTuples(shape(6, 2), shape(4, 2), true), false);
  assert.equal(needsReleasedTuples(shape(6, 2), shape(4, 2), false), true);
});
