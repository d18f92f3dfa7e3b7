import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Sent, toAddresses, WorkerHarness } from "./harness.ts";

describe("a worker", () => {
  it("connects to every other worker, and reconnects when one's address changes", async () => {
    const bench = new WorkerHarness();
    await bench.listen();
    bench.worker.connect(toAddresses("fake://0", "fake://elsewhere"));
    assert.deepEqual(bench.endpoint.connections, [
      [1, "fake://1"],
      [1, "fake://elsewhere"],
    ]);
  });

  it("executes remote tuples with their message ids, and sends anchored tuples on in the same trees", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    bench.receive("one", [1, 2, 3, 4]);
    bench.receive("two", [1, 2, 5, 6], [7, 8, 9, 10]);
    await bench.world.until(() => bench.executed.length === 2, { what: "both tuples" });
    const toDecimal = (hi: number, lo: number) => ((BigInt(hi) << 32n) | BigInt(lo)).toString();
    assert.deepEqual([...(bench.executed[0]?.getMessageId() ?? [])], [[toDecimal(1, 2), toDecimal(3, 4)]]);
    assert.deepEqual(
      [...(bench.executed[1]?.getMessageId() ?? [])],
      [
        [toDecimal(1, 2), toDecimal(5, 6)],
        [toDecimal(7, 8), toDecimal(9, 10)],
      ],
    );
    assert.deepEqual(
      bench.endpoint.sent.map(([peer, target, source, , rootHi, rootLo]) => [peer, target, source, rootHi, rootLo]),
      [
        [1, 3, 1, 1, 2],
        [1, 3, 1, 1, 2],
      ],
    );
    const [, two] = bench.endpoint.sent as [Sent, Sent];
    assert.deepEqual(two[8]?.slice(0, 2), [7, 8]);
    assert.deepEqual(two[8]?.slice(2), [two[6], two[7]], "one edge for the tuple, in every tree");
    assert.ok(bench.endpoint.flushes > 0);
  });

  it("queues tuples that arrive early until it has started", async () => {
    const ready = Promise.withResolvers<void>();
    const bench = new WorkerHarness({ prepare: () => ready.promise });
    await bench.listen();
    const opening = bench.worker.open();
    bench.receive("early");
    await bench.world.run({ forMs: 100 });
    assert.equal(bench.executed.length, 0);
    ready.resolve();
    await bench.finish(opening);
    await bench.world.run({ forMs: 100 });
    assert.equal(bench.executed.length, 0, "open, and not started");
    bench.worker.runner.start(true);
    await bench.world.until(() => bench.executed.length === 1, { what: "the early tuple" });
  });

  for (const [what, press] of [
    [
      "says that its task is under pressure",
      (bench: WorkerHarness, on: boolean) => bench.handlers.onPressure(1, on ? [3] : []),
    ],
    ["cannot be sent more", (bench: WorkerHarness, on: boolean) => bench.handlers.onCongestion(1, on)],
  ] as const) {
    it(`pauses its spout and bolts while another worker ${what}`, async () => {
      const bench = new WorkerHarness();
      await bench.start();
      bench.emitting = true;
      bench.worker.runner.activate();
      await bench.world.until(() => bench.spoutEmits > 100, { what: "tuples" });
      press(bench, true);
      press(bench, true);
      const { spoutEmits } = bench;
      bench.receive("waits");
      await bench.world.run({ forMs: 1000 });
      assert.equal(bench.spoutEmits, spoutEmits);
      assert.ok(!bench.executed.some((tuple) => tuple.getValue(0) === "waits"));
      press(bench, false);
      await bench.world.until(() => bench.spoutEmits > spoutEmits, { what: "tuples again" });
      await bench.world.until(() => bench.executed.some((tuple) => tuple.getValue(0) === "waits"), {
        what: "it goes on",
      });
    });
  }

  it("resumes only when both backpressure and congestion have ended", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    bench.handlers.onPressure(1, [3]);
    bench.handlers.onCongestion(1, true);
    bench.receive("waits");
    bench.handlers.onPressure(1, []);
    await bench.world.run({ forMs: 100 });
    assert.equal(bench.executed.length, 0);
    bench.handlers.onCongestion(1, false);
    await bench.world.until(() => bench.executed.length === 1, { what: "it goes on" });
  });

  it("notifies its peers when one of its queues is full, and when it has drained", async () => {
    const bench = new WorkerHarness({ slow: true });
    await bench.start();
    for (let value = 0; value < 6; value++) bench.receive(value);
    await bench.world.run({ forMs: 10 });
    assert.deepEqual(bench.endpoint.pressures, [[1]]);
    for (let value = 0; value < 6; value++) {
      bench.release.shift()?.();
      await bench.world.run({ forMs: 10 });
    }
    assert.deepEqual(bench.endpoint.pressures, [[1], []]);
    assert.deepEqual(
      bench.executed.map((tuple) => tuple.getValue(0)),
      [0, 1, 2, 3, 4, 5],
    );
  });

  it("reports lost frames, and keeps running", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    bench.handlers.onFramesLost(1, 3);
    assert.deepEqual(
      bench.problems.map(({ code, message }) => [code, message]),
      [["SL-FRAMES-LOST", "3 frames of tuples from worker 1 were lost"]],
    );
    bench.receive("on");
    await bench.world.until(() => bench.executed.length === 1, { what: "it goes on" });
  });

  it("is idle only when no tuple is queued or being executed", async () => {
    const bench = new WorkerHarness({ slow: true });
    await bench.start();
    await bench.world.until(() => bench.worker.progress.quiet, { what: "quiet" });
    bench.receive("one");
    assert.equal(bench.worker.progress.quiet, false, "queued");
    await bench.world.until(() => bench.executed.length === 1, { what: "it is executed" });
    assert.equal(bench.worker.progress.quiet, false, "under way");
    bench.release[0]?.();
    await bench.world.until(() => bench.worker.progress.quiet, { what: "quiet again" });
    assert.equal(bench.worker.progress.sent, 1);
  });

  it("returns false from open if a component fails to prepare, and reports which task failed", async () => {
    const bench = new WorkerHarness({ prepare: () => Promise.reject(new Error("no")) });
    await bench.listen();
    assert.equal(await bench.finish(bench.worker.open()), false);
    assert.deepEqual(
      bench.failures.map(({ componentId, taskId }) => [componentId, taskId]),
      [["b", 1]],
    );
  });

  it("closes its components, then its endpoint", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    await bench.finish(bench.worker.stop(250));
    assert.equal(bench.endpoint.closedWithMs, 250);
    bench.receive("late");
    await bench.world.run({ forMs: 1000 });
    assert.equal(bench.executed.length, 0);
  });
});
