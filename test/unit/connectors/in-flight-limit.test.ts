/** Tests the in-flight limit with an endless backlog and a simulated sink. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { InFlightLimit } from "../../../src/connectors/in-flight-limit.ts";
import type { Clock } from "../../../src/runtime/index.ts";

const timeoutMs = 30_000;
const stepMs = 200;

/** Returns how many of the queued tuples the sink finishes in this step. */
type Sink = (nowMs: number, queued: number) => number;

/** Simulates ten minutes, and returns the times of acks and timeouts. A timed-out tuple stays in the queue. */
function run(sink: Sink, { first = 15, failedWrites = 0 } = {}) {
  let nowMs = 0;
  let writes = 0;
  const limit = new InFlightLimit({ monotonicMs: () => nowMs } as Clock, timeoutMs, first, () => false);
  const queue: { atMs: number; emittedMs: number; isPending: boolean }[] = [];
  const acks: number[] = [];
  const timeouts: number[] = [];
  for (; nowMs < 600_000 && acks.length < 50_000; nowMs += stepMs) {
    while (queue.length < 32_768 && limit.hasRoom())
      queue.push({ atMs: nowMs, emittedMs: limit.onEmit(), isPending: true });
    for (const tuple of queue.filter(({ atMs, isPending }) => isPending && nowMs - atMs > timeoutMs)) {
      tuple.isPending = false;
      timeouts.push(nowMs);
      limit.onFail(tuple.emittedMs);
    }
    const finished = queue.splice(0, sink(nowMs, queue.length)).filter(({ isPending }) => isPending);
    if (finished.length > 0) writes++;
    for (const { emittedMs } of finished) {
      if (writes <= failedWrites) limit.onFail(emittedMs);
      else {
        acks.push(nowMs);
        limit.onAck();
      }
    }
  }
  return { acks, timeouts };
}

function countPerStep(rowsPerSecond: number): number {
  return (rowsPerSecond * stepMs) / 1000;
}

function countSince(times: readonly number[], sinceMs: number): number {
  return times.filter((atMs) => atMs >= sinceMs).length;
}

it("the in-flight limit reaches 50,000 tuples within five round trips for a fast sink", () => {
  assert.equal(countSince(run((_nowMs, queued) => queued).acks, 5 * stepMs), 0);
});

for (const seconds of [15, 18, 24])
  it(`the limit does not flood a slow sink that starts after ${seconds} s`, () => {
    const { acks, timeouts } = run((nowMs) => (nowMs < seconds * 1000 ? 0 : countPerStep(35)));
    assert.deepEqual([acks.length, timeouts.length], [35 * (600 - seconds), 0]);
  });

for (const seconds of [0, 60])
  it(`the limit drops from 500 until timeouts stop, if the sink slows down after ${seconds} s`, () => {
    const { acks, timeouts } = run((nowMs) => countPerStep(nowMs < seconds * 1000 ? 50 : 10), { first: 500 });
    assert.deepEqual([countSince(acks, 300_000), countSince(timeouts, 300_000)], [3000, 0]);
  });

it("the limit does not starve a bolt that buffers 1,000 tuples and whose first write fails", () => {
  const { acks, timeouts } = run((_nowMs, queued) => queued - (queued % 1000), { failedWrites: 1 });
  assert.ok(acks.length >= 50_000);
  assert.deepEqual([countSince(acks, 60_000), timeouts.length], [0, 0]);
});
