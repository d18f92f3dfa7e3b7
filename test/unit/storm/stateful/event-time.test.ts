import assert from "node:assert/strict";
import { describe, it } from "node:test";
import fc from "fast-check";
import { EventTime } from "../../../../src/storm/stateful/windowing/event-time.ts";
import { Count, Duration } from "../../../../src/storm/stateful/windowing/window-length.ts";
import { type WindowContents, Windows } from "../../../../src/storm/stateful/windowing/windows.ts";
import { type Came, computeWindowsNaively } from "./naive-windows.ts";

/** A tuple, or a check of the watermark. */
type Move = { readonly stream: string; readonly atMs: number } | "look";

/** Finds the late tuples directly from the definition. */
function findLateNaively(moves: readonly Move[], streams: number, lagMs: number): Set<number> {
  const late = new Set<number>();
  const latest = new Map<string, number>();
  let markMs = Number.NEGATIVE_INFINITY;
  for (const [item, move] of moves.entries()) {
    if (move === "look") {
      if (latest.size === streams) markMs = Math.max(markMs, Math.min(...latest.values()) - lagMs);
    } else {
      if (move.atMs < markMs) late.add(item);
      latest.set(move.stream, Math.max(latest.get(move.stream) ?? move.atMs, move.atMs));
    }
  }
  return late;
}

describe("event time", () => {
  it("advances the watermark to the slowest input stream's time minus the lag", () => {
    const time = new EventTime<string>(2, 10);
    time.add("a", "left", "default", 100);
    assert.deepEqual([time.advance(), time.size], [[], 1]);
    time.add("b", "right", "default", 50);
    time.add("c", "right", "default", 30);
    assert.deepEqual(time.advance(), [{ item: "c", atMs: 30 }]);
    assert.deepEqual(
      [time.markMs, time.add("d", "right", "default", 40), time.add("e", "left", "default", 39)],
      [40, true, false],
    );
    assert.deepEqual(
      time.finish().map(({ item }) => item),
      ["d", "b", "a"],
    );
  });

  it("yields the windows that the timestamps define, for any arrival order and watermark timing", () => {
    const size = fc.integer({ min: 1, max: 12 });
    const part = fc.oneof(size.map(Count.of), size.map(Duration.of));
    const tuple = fc.record({ stream: fc.constantFrom("a", "b"), ahead: fc.nat(6), behind: fc.nat(15) });
    const steps = fc.array(fc.oneof({ weight: 3, arbitrary: tuple }, fc.constant("look" as const)), { maxLength: 60 });
    fc.assert(
      fc.property(part, part, steps, fc.nat(15), (length, slide, all, lagMs) => {
        let latestMs = 0;
        const moves = all.map((step): Move => {
          if (step === "look") return step;
          latestMs += step.ahead;
          return { stream: step.stream, atMs: latestMs - step.behind };
        });
        const time = new EventTime<number>(2, lagMs);
        const made = new Windows<number>({ length, slide }, 0, () => {});
        const late = new Set<number>();
        const windows: WindowContents<number>[] = [];
        const take = (passed: readonly Came[], next: () => ReturnType<typeof made.next>) => {
          for (const { item, atMs } of passed) made.add(item, atMs);
          for (let window = next(); window !== null; window = next()) windows.push(window);
        };
        for (const [item, move] of moves.entries()) {
          if (move === "look") take(time.advance(), () => made.next(time.markMs));
          else if (!time.add(item, move.stream, "default", move.atMs)) late.add(item);
        }
        take(time.finish(), () => made.takeLast());
        assert.deepEqual(late, findLateNaively(moves, 2, lagMs));
        const inTime = moves.flatMap((move, item) =>
          move === "look" || late.has(item) ? [] : [{ item, atMs: move.atMs }],
        );
        inTime.sort((a, b) => a.atMs - b.atMs);
        assert.deepEqual(windows, computeWindowsNaively({ length, slide }, inTime));
      }),
      { numRuns: 2000 },
    );
  });

  it("accepts every tuple that is within the lag", () => {
    const steps = fc.array(fc.record({ ahead: fc.nat(9), behind: fc.nat(20) }), { maxLength: 60 });
    fc.assert(
      fc.property(steps, (all) => {
        const time = new EventTime<number>(1, 20);
        let latestMs = 0;
        for (const [item, { ahead, behind }] of all.entries()) {
          latestMs += ahead;
          assert.ok(time.add(item, "a", "default", latestMs - behind));
          time.advance();
        }
      }),
    );
  });
});
