/** Runs load tests in virtual time, on a model of a spout and one bolt whose true maximum rate is known. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { Runtime } from "../../../../src/runtime/index.ts";
import type { LoadRun } from "../../../../src/teaching/topology-check/experiments/load-run.ts";
import { LoadTest } from "../../../../src/teaching/topology-check/experiments/load-test.ts";
import type { ComponentNode } from "../../../../src/teaching/topology-check/runner.ts";

const input = { componentId: "lines", streamId: "default", grouping: { type: "shuffle" } } as const;
const nodes: ComponentNode[] = [
  { id: "lines", kind: "spout", tasks: 1, inputs: [] },
  { id: "count", kind: "bolt", tasks: 1, inputs: [input] },
];

/** `shares` has, for each task, the tuples that it gets for one of the spout. Its queue has no limit. */
function createTest({
  executeMs = 10,
  shares = [1],
  inputMax = Infinity,
  stallMs = 0,
  ackedShare = 1,
  pendingMax = Infinity,
  trickleFromMs = Infinity,
  burstAtMs = Infinity,
}) {
  let nowMs = 0;
  let offered = 0;
  let offer = { rate: 0, isTimed: false };
  let dryMs = 0;
  let timed = 0;
  let timedPending = 0;
  const tasks = shares.map((share) => ({ share, executed: 0 }));
  // As in a tumbling window of 5 s, whose tuples are acked when the next one closes.
  const windowEnds = [0, 0];
  let trickled = 0;
  const countAcked = () => (windowEnds.at(-2) ?? 0) + trickled;
  const countEmitted = () => Math.min(inputMax, Math.floor(offered), countAcked() + pendingMax);
  const advance = (ms: number) => {
    for (const endMs = nowMs + ms; nowMs < endMs; nowMs++) {
      if (nowMs >= trickleFromMs) trickled += 5;
      else if (nowMs % 5000 === 4999) windowEnds.push(countEmitted());
      offered += offer.rate / 1000;
      if (offer.isTimed) timed += offer.rate / 1000;
      if (offered > inputMax) dryMs++;
      for (const task of nowMs < stallMs ? [] : tasks)
        task.executed = Math.min(task.executed + 1 / executeMs, Math.floor(countEmitted() * task.share));
    }
  };
  const run: LoadRun = {
    offer: (rate, isTimed) => {
      offer = { rate, isTimed };
      if (rate === 0) offered = countEmitted();
    },
    sample: async () => {
      const due = Math.floor(timed);
      const latenciesMs = Array.from({ length: Math.floor(due * ackedShare) }, (_, at) => (at % 10 === 9 ? 90 : 10));
      timed -= due;
      timedPending += due - latenciesMs.length;
      const spout = {
        offered,
        emitted: countEmitted(),
        acked: countAcked(),
        failed: 0,
        busyMs: 0,
        dryMs,
        timedPending,
        latenciesMs,
      };
      const bolts = tasks.map(({ share, executed }, task) => {
        const counts = { received: Math.floor(countEmitted() * share), executed: Math.floor(executed) };
        // As after a window, whose output is half of all that the task has received.
        if (nowMs >= burstAtMs && nowMs < burstAtMs + 2500) counts.received *= 2;
        return { task, component: "count", ...counts, busyMs: executed * executeMs };
      });
      return { spouts: [{ component: "lines", ...spout }], bolts };
    },
    [Symbol.asyncDispose]: async () => {},
  };
  const after = (ms: number, callback: () => void) => {
    advance(ms);
    queueMicrotask(callback);
    return { cancel: () => {} };
  };
  const runtime = { clock: { monotonicMs: () => nowMs }, timers: { after } } as unknown as Runtime;
  return new LoadTest(runtime, run, nodes, new AbortController().signal);
}

const cases = [
  { name: "a very slow bolt", executeMs: 250, truth: 4 },
  { name: "a bolt that sleeps for 10 ms", truth: 100 },
  { name: "a fast bolt", executeMs: 0.005, truth: 200_000 },
  { name: "a bolt that gets six words for each line", executeMs: 1, shares: [3, 3], truth: 1000 / 3 },
  { name: "tasks of which one gets most tuples", shares: [0.7, 0.1, 0.1, 0.1], truth: 100 / 0.7 },
  { name: "a bolt that takes ten seconds to connect", stallMs: 10_000, truth: 100 },
];

for (const { name, truth, ...model } of cases)
  it(`finds the maximum rate of ${name}, although its queue takes all input`, async () => {
    const throughput = await createTest(model).measureThroughput();
    assert.ok("rate" in throughput, JSON.stringify(throughput));
    assert.ok(Math.abs(throughput.rate / truth - 1) < 0.05, `${throughput.rate} for ${truth}`);
    assert.equal(throughput.limit, "count");
  });

for (const [name, trickleFromMs] of [
  ["a window's acks", Infinity],
  ["acks that trickle in", 10_000],
] as const)
  it(`finds the rate of a spout that has to wait for ${name}`, async () => {
    const throughput = await createTest({ executeMs: 0.005, pendingMax: 50_000, trickleFromMs }).measureThroughput();
    assert.ok("rate" in throughput, JSON.stringify(throughput));
    assert.ok(Math.abs(throughput.rate / 5000 - 1) < 0.05, `${throughput.rate}`);
    assert.equal(throughput.limit, "topology.max.spout.pending");
  });

it("keeps the rate when a short backlog falls into its confirmation", async () => {
  const undisturbed = createTest({});
  await undisturbed.measureThroughput();
  const burstAtMs = 1000 * Number(undisturbed.timeline.at(-1)?.seconds) - 2000;
  const throughput = await createTest({ burstAtMs }).measureThroughput();
  assert.ok("rate" in throughput && Math.abs(throughput.rate / 100 - 1) < 0.05, JSON.stringify(throughput));
});

it("gives no rate if the input ends", async () => {
  const throughput = await createTest({ inputMax: 200 }).measureThroughput();
  assert.match("reason" in throughput ? throughput.reason.en : "", /"lines" .* 200 /);
});

it("gives the percentiles of the timed tuples", async () => {
  const latency = await createTest({}).measureLatency(40);
  assert.ok("tuples" in latency);
  assert.deepEqual([latency.percentilesMs[50], latency.percentilesMs[99]], [10, 90]);
});

it("gives no latency unless every timed tuple is acked", async () =>
  assert.ok("reason" in (await createTest({ ackedShare: 0.9 }).measureLatency(40))));
