import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { part as ackerPart } from "../../../../labs/acker/checks/part.ts";
import { Acker } from "../../../../src/storm/executor/acker.ts";
import {
  ackAck,
  ackFail,
  ackInit,
  ackResetTimeout,
  StreamInfo,
  tickStream,
} from "../../../../src/storm/executor/plan.ts";
import { TaskTuple } from "../../../../src/storm/executor/tuple.ts";
import type { OutputCollector, TopologyContext } from "../../../../src/storm/topology/index.ts";
import type { Part } from "../../../../src/teaching/lab-engine/parts/index.ts";
import { PartChecker } from "../../../../src/teaching/lab-engine/parts/index.ts";

const spoutTask = 7;

/** Runs an acker in isolation, and records its input and its notifications to spouts. */
class Bench {
  nowMs = 1000;
  readonly notified: Array<readonly [task: number, stream: string, values: readonly unknown[]]> = [];
  acked = 0;
  readonly acker = new Acker(() => this.nowMs);

  constructor() {
    const collector: Partial<OutputCollector> = {
      emitDirect: (task: number, stream: unknown, values?: unknown) => {
        this.notified.push([task, stream as string, values as readonly unknown[]]);
      },
      ack: () => {
        this.acked++;
      },
    };
    this.acker.prepare({}, {} as TopologyContext, collector as OutputCollector);
  }

  send(stream: string, ...values: number[]): void {
    const info = new StreamInfo(
      0,
      "any",
      stream,
      values.map((_, index) => `f${index}`),
      false,
    );
    this.acker.execute(new TaskTuple(values, info, 1, 2, null, 0, 0));
  }

  tick(): void {
    this.send(tickStream, 30);
  }
}

describe("the acker's ledger", () => {
  it("acks a root when every edge id has arrived twice (Storm, Acking framework implementation)", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 0x10, 0x20, spoutTask);
    bench.send(ackAck, 1, 2, 0x10 ^ 0x3, 0x20 ^ 0x4);
    assert.deepEqual(bench.notified, [], "one child is open");
    bench.nowMs += 25;
    bench.send(ackAck, 1, 2, 0x3, 0x4);
    assert.deepEqual(bench.notified, [[spoutTask, ackAck, [1, 2, 25]]]);
  });

  it("does not ack until all 64 bits of the XOR are 0", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 0x10, 0x20, spoutTask);
    bench.send(ackAck, 1, 2, 0x10, 0);
    bench.send(ackAck, 1, 2, 0, 0x21);
    assert.deepEqual(bench.notified, []);
    bench.send(ackAck, 1, 2, 0, 1);
    assert.equal(bench.notified.length, 1);
  });

  it("waits for an init that arrives after its acks", () => {
    const bench = new Bench();
    bench.send(ackAck, 1, 2, 0x10, 0x20);
    bench.send(ackAck, 1, 2, 0, 0);
    assert.deepEqual(bench.notified, [], "nobody to tell yet");
    bench.send(ackInit, 1, 2, 0x10, 0x20, spoutTask);
    assert.deepEqual(bench.notified, [[spoutTask, ackAck, [1, 2, 0]]]);
  });

  it("does not treat an XOR of 0 as complete before the init arrives", () => {
    const bench = new Bench();
    bench.send(ackAck, 1, 2, 5, 5);
    bench.send(ackAck, 1, 2, 5, 5);
    assert.deepEqual(bench.notified, []);
    bench.send(ackInit, 1, 2, 9, 9, spoutTask);
    assert.deepEqual(bench.notified, [], "the init's own edge is open");
    bench.send(ackAck, 1, 2, 9, 9);
    assert.deepEqual(bench.notified, [[spoutTask, ackAck, [1, 2, 0]]]);
  });

  it("acks a root at once on an init of 0, which means that no tuple of its tree is pending", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 0, 0, spoutTask);
    assert.deepEqual(bench.notified, [[spoutTask, ackAck, [1, 2, 0]]]);
  });

  it("fails at once, without the rest of the tree (Storm, Guaranteeing message processing)", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 0x10, 0x20, spoutTask);
    bench.send(ackFail, 1, 2);
    assert.deepEqual(bench.notified, [[spoutTask, ackFail, [1, 2, 0]]]);
  });

  it("fails a root when its init arrives after a fail", () => {
    const bench = new Bench();
    bench.send(ackFail, 1, 2);
    assert.deepEqual(bench.notified, []);
    bench.send(ackInit, 1, 2, 0x10, 0x20, spoutTask);
    assert.deepEqual(bench.notified, [[spoutTask, ackFail, [1, 2, 0]]]);
  });

  it("notifies the spout once, and ignores later messages for a failed root", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 1, 1, spoutTask);
    bench.send(ackFail, 1, 2);
    bench.send(ackFail, 1, 2);
    bench.send(ackAck, 1, 2, 1, 1);
    bench.send(ackResetTimeout, 1, 2);
    assert.equal(bench.notified.length, 1);
  });

  it("keeps roots apart that share one half of their id", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 1, 1, spoutTask);
    bench.send(ackInit, 2, 2, 1, 1, spoutTask + 1);
    bench.send(ackInit, 1, 3, 1, 1, spoutTask + 2);
    bench.send(ackAck, 2, 2, 1, 1);
    assert.deepEqual(bench.notified, [[spoutTask + 1, ackAck, [2, 2, 0]]]);
  });

  it("acks every tuple that it is given", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 1, 1, spoutTask);
    bench.tick();
    bench.send(ackAck, 1, 2, 1, 1);
    assert.equal(bench.acked, 3);
  });
});

describe("the acker's timeouts", () => {
  it("drop a root at the third rotation, without notifying the spout (Storm's three buckets)", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 1, 1, spoutTask);
    bench.tick();
    bench.tick();
    bench.send(ackAck, 1, 2, 2, 2);
    bench.tick();
    bench.send(ackAck, 1, 2, 1 ^ 2, 1 ^ 2);
    assert.deepEqual(bench.notified, [], "the ledger starts over, with no spout to tell");
  });

  it("keep a root through two rotations", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 1, 1, spoutTask);
    bench.tick();
    bench.tick();
    bench.send(ackAck, 1, 2, 1, 1);
    assert.deepEqual(bench.notified, [[spoutTask, ackAck, [1, 2, 0]]]);
  });

  it("restart on resetTimeout, which is forwarded to the spout", () => {
    const bench = new Bench();
    bench.send(ackInit, 1, 2, 1, 1, spoutTask);
    for (let round = 0; round < 5; round++) {
      bench.tick();
      bench.tick();
      bench.send(ackResetTimeout, 1, 2);
    }
    bench.send(ackAck, 1, 2, 1, 1);
    assert.deepEqual(
      bench.notified.map(([task, stream]) => [task, stream]),
      [...Array.from({ length: 5 }, () => [spoutTask, ackResetTimeout]), [spoutTask, ackAck]],
    );
  });

  it("ignore resetTimeout for an unknown root, or before its init", () => {
    const bench = new Bench();
    bench.send(ackResetTimeout, 1, 2);
    bench.send(ackAck, 3, 4, 1, 1);
    bench.send(ackResetTimeout, 3, 4);
    assert.deepEqual(bench.notified, []);
  });
});

describe("the real acker, run in place of the student's acker in the acker lab", () => {
  const part: Part = ackerPart;
  const streams: Readonly<Record<string, string>> = { init: ackInit, ack: ackAck, fail: ackFail, tick: tickStream };
  const benches = new WeakMap<object, Bench>();

  function runAcker(
    ledger: Map<string, unknown>,
    message: { kind: string; root?: string; xor?: number; spout?: number },
  ) {
    const { kind, root = "s0", xor = 0, spout = 0 } = message;
    const bench = benches.get(ledger) ?? new Bench();
    benches.set(ledger, bench);
    bench.send(streams[kind] ?? "", 0, Number(root.slice(1)), 0, xor, spout);
    ledger.clear();
    for (const entry of bench.acker.entries) ledger.set(`s${Number.parseInt(entry.root, 16)}`, entry);
    const [task, stream] = bench.notified.pop() ?? [];
    return task === undefined ? null : { spout: task, say: stream === ackAck ? "ack" : "fail" };
  }

  for (const world of Object.keys(part.worlds))
    it(`keeps every invariant in the scenario "${world}"`, async () => {
      const load = () => Promise.resolve({ acker: runAcker });
      assert.equal((await new PartChecker(part).judge(load, load, world, 500)).broken, null);
    });
});
