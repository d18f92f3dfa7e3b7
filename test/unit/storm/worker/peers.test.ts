import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createAddressedTuple } from "../../../kit/addressed-tuple.ts";
import { toAddresses, WorkerHarness } from "./harness.ts";

describe("a worker whose peers change", () => {
  const worker7 = new Map([
    [0, [1, 2, 4]],
    [7, [3]],
  ]);
  const at7 = new Map([
    [0, "fake://0"],
    [7, "fake://7"],
  ]);

  it("sends to a task's new worker, and disconnects from a worker without tasks", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    bench.receive("before");
    await bench.world.until(() => bench.endpoint.sent.length === 1, { what: "a tuple" });
    bench.worker.reassign(worker7, at7);
    bench.receive("after");
    await bench.world.until(() => bench.endpoint.sent.length === 2, { what: "another tuple" });
    assert.deepEqual(
      bench.endpoint.sent.map(([peer, target]) => [peer, target]),
      [
        [1, 3],
        [7, 3],
      ],
    );
    assert.deepEqual(bench.endpoint.connections.at(-1), [7, "fake://7"]);
    assert.deepEqual(bench.endpoint.disconnected, [1]);
  });

  for (const [what, press] of [
    ["pressure", (bench: WorkerHarness) => bench.handlers.onPressure(1, [3])],
    ["congestion", (bench: WorkerHarness) => bench.handlers.onCongestion(1, true)],
  ] as const) {
    it(`resumes despite the ${what} of a removed worker, even when that worker is added again`, async () => {
      const bench = new WorkerHarness();
      await bench.start();
      press(bench);
      bench.receive("waits");
      await bench.world.run({ forMs: 100 });
      assert.equal(bench.executed.length, 0);
      bench.worker.reassign(worker7, at7);
      await bench.world.until(() => bench.executed.length === 1, { what: "it goes on" });
      bench.worker.reassign(
        new Map([
          [0, [1, 2, 4]],
          [1, [3]],
        ]),
        toAddresses("fake://0", "fake://1"),
      );
      bench.receive("on");
      await bench.world.until(() => bench.executed.length === 2, { what: "it still goes on" });
    });
  }

  it("obeys backpressure from a task's new worker", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    bench.worker.reassign(worker7, at7);
    bench.handlers.onPressure(7, [3]);
    bench.receive("waits");
    await bench.world.run({ forMs: 100 });
    assert.equal(bench.executed.length, 0);
  });

  it("drops tuples for a task that no worker has", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    bench.worker.reassign(new Map([[0, [1, 2, 4]]]), toAddresses("fake://0"));
    bench.receive("one");
    await bench.world.until(() => bench.executed.length === 1, { what: "it is executed" });
    assert.deepEqual(bench.endpoint.sent, []);
  });

  it("lists the peers that have not appeared yet, and sends hello only to them", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    assert.deepEqual(bench.worker.probeAbsentPeers(), [1]);
    assert.deepEqual(bench.endpoint.greeted, [1]);
    bench.handlers.onPeerUp(1);
    assert.deepEqual(bench.worker.probeAbsentPeers(), []);
    assert.deepEqual([bench.endpoint.greeted, bench.appeared], [[1], [1]]);
  });

  it("drops and reports tuples for another worker's task or on an unknown stream", async () => {
    const bench = new WorkerHarness();
    await bench.start();
    const arrive = (task: number, stream: number) =>
      bench.handlers.onTuple(createAddressedTuple(task, 4, stream, 0, 0, 0, 0, null, [1]));
    arrive(3, 1);
    arrive(1, 99);
    for (let more = 0; more < 5; more++) arrive(3, 1);
    assert.deepEqual(
      bench.problems.map(({ code, message }) => [code, /(\d+) tuple/.exec(message)?.[1]]),
      [
        ["SL-TUPLES-STRAY", "1"],
        ["SL-TUPLES-STRAY", "2"],
        ["SL-TUPLES-STRAY", "4"],
      ],
    );
    bench.receive("on");
    await bench.world.until(() => bench.executed.length === 1, { what: "it goes on" });
  });
});
