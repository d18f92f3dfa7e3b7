import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { EventTime } from "../../../../src/storm/stateful/windowing/event-time.ts";
import { PartitionTimes } from "../../../../src/storm/stateful/windowing/partition-times.ts";
import { createWatermarkRule } from "../../../../src/storm/stateful/windowing/watermark.ts";
import { Count, Duration } from "../../../../src/storm/stateful/windowing/window-length.ts";
import { type WindowContents, Windows } from "../../../../src/storm/stateful/windowing/windows.ts";
import { noRun } from "../../../../src/storm/topology/index.ts";
import { type Came, computeWindowsNaively } from "./naive-windows.ts";

/** A tuple, or a check of the watermark. */
type Move = { readonly stream: string; readonly atMs: number } | "look";

/** Event time for whole input streams, as on Apache Storm, where no source reports its partitions. */
class StreamsTime<T> extends EventTime<T> {
  readonly #streams: readonly string[];
  readonly #times: PartitionTimes;

  constructor(streams: readonly string[], lagMs: number) {
    super();
    const inputs = streams.map((componentId) => ({ componentId, tasks: 1, sources: [] }));
    this.#streams = streams;
    this.#times = new PartitionTimes(inputs, createWatermarkRule(lagMs, false));
  }

  receive(item: T, stream: string, atMs: number): boolean {
    this.#times.add(this.#streams.indexOf(stream), [noRun, 0, stream, null], atMs);
    return this.add(item, atMs);
  }

  look() {
    this.#times.advance(1000);
    return this.advance(this.#times.markMs);
  }
}

/** Finds the late tuples directly from the definition. */
function findLateNaively(moves: readonly Move[], streams: number, lagMs: number): Set<number> {
  const late = new Set<number>();
  const latest = new Map<string, number>();
  // The only timestamp so far could be an outlier.
  const claims = new Set<string>();
  let markMs = Number.NEGATIVE_INFINITY;
  for (const [item, move] of moves.entries()) {
    if (move === "look") {
      if (latest.size === streams && claims.size > 1) markMs = Math.max(markMs, Math.min(...latest.values()) - lagMs);
    } else {
      if (move.atMs < markMs) late.add(item);
      claims.add(`${move.stream} ${move.atMs}`);
      latest.set(move.stream, Math.max(latest.get(move.stream) ?? move.atMs, move.atMs));
    }
  }
  return late;
}

describe("event time", () => {
  it("advances the watermark to the slowest input stream's time minus the lag", () => {
    const time = new StreamsTime<string>(["left", "right"], 10);
    time.receive("a", "left", 100);
    assert.deepEqual([time.look(), time.size], [[], 1]);
    time.receive("b", "right", 50);
    time.receive("c", "right", 30);
    assert.deepEqual(time.look(), [{ item: "c", atMs: 30 }]);
    assert.deepEqual([time.markMs, time.receive("d", "right", 40), time.receive("e", "left", 39)], [40, true, false]);
    assert.deepEqual(
      time.finish().map(({ item }) => item),
      ["d", "b", "a"],
    );
  });

  const minuteMs = 60_000;
  const yearMs = 365 * 24 * 60 * minuteMs;
  for (const [what, times, markMs] of [
    ["ignores a lone timestamp in the future", [1, 2, yearMs, 3], 3],
    ["ignores it at the end of the input", [1, 2, yearMs], 2],
    ["ignores it at the start of the input", [yearMs, 1, 2], 2],
    ["ignores it if one record was split into several tuples", [1, 2, yearMs, yearMs, 3], 3],
    ["ignores two that are not adjacent", [1, 2, yearMs, 3, yearMs + 1, 4], 4],
    ["does not jump to it when the stream gets near", [1, 2, 2 * minuteMs, 3, minuteMs, minuteMs + 9], minuteMs + 9],
    ["follows one timestamp that is a minute ahead", [1, 2, minuteMs + 2], minuteMs + 2],
    ["follows a stream that resumes after a gap", [1, 2, yearMs, yearMs + 1], yearMs + 1],
    ["follows a sparse stream one tuple later", [1, 2, yearMs, 2 * yearMs, 3 * yearMs], 2 * yearMs],
  ] as const)
    it(what, () => {
      const time = new StreamsTime<number>(["a"], 0);
      for (const atMs of times) {
        assert.ok(time.receive(atMs, "a", atMs), `${atMs} is not late`);
        time.look();
      }
      assert.equal(time.markMs, markMs);
    });

  it("does not let an outlier of the slower input hand the watermark to the faster one", () => {
    const time = new StreamsTime<number>(["fast", "slow"], 0);
    for (const atMs of [9000, 9001]) time.receive(atMs, "fast", atMs);
    for (const atMs of [1, 2, yearMs]) time.receive(atMs, "slow", atMs);
    time.look();
    assert.equal(time.markMs, 2);
  });

  it("yields the windows that the timestamps define, for any arrival order and watermark timing", async () => {
    const size = fc.integer({ min: 1, max: 12 });
    const part = fc.oneof(size.map(Count.of), size.map(Duration.of));
    const tuple = fc.record({ stream: fc.constantFrom("a", "b"), ahead: fc.nat(6), behind: fc.nat(15) });
    const steps = fc.array(fc.oneof({ weight: 3, arbitrary: tuple }, fc.constant("look" as const)), { maxLength: 60 });
    await fc.assert(
      fc.property(part, part, steps, fc.nat(15), (length, slide, all, lagMs) => {
        let latestMs = 0;
        const moves = all.map((step): Move => {
          if (step === "look") return step;
          latestMs += step.ahead;
          return { stream: step.stream, atMs: latestMs - step.behind };
        });
        const time = new StreamsTime<number>(["a", "b"], lagMs);
        const made = new Windows<number>({ length, slide }, 0, () => {});
        const late = new Set<number>();
        const windows: WindowContents<number>[] = [];
        const take = (passed: readonly Came[], next: () => ReturnType<typeof made.next>) => {
          for (const { item, atMs } of passed) made.add(item, atMs);
          for (let window = next(); window !== null; window = next()) windows.push(window);
        };
        for (const [item, move] of moves.entries()) {
          if (move === "look") take(time.look(), () => made.next(time.markMs));
          else if (!time.receive(item, move.stream, move.atMs)) late.add(item);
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

  it("accepts every tuple that is within the lag", async () => {
    const steps = fc.array(fc.record({ ahead: fc.nat(9), behind: fc.nat(20) }), { maxLength: 60 });
    await fc.assert(
      fc.property(steps, (all) => {
        const time = new StreamsTime<number>(["a"], 20);
        let latestMs = 0;
        for (const [item, { ahead, behind }] of all.entries()) {
          latestMs += ahead;
          assert.ok(time.receive(item, "a", latestMs - behind));
          time.look();
        }
      }),
    );
  });
});
