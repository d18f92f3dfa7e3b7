/** Checks that awaiting in `nextTuple` delays a spout's callbacks, but changes neither tuple latency nor outcome. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { bolt, buildSpoutBoltPair, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

/**
 * Runs a spout that emits one tuple and then pauses. Returns the tuple's events, with latencies in tenths of a second.
 */
async function listEvents(pauseMs: number, boltMs: number, answer: "ack" | "fail"): Promise<string[]> {
  const cluster = new VirtualCluster();
  const { timers } = cluster.runtime;
  const events: string[] = [];
  const record = (what: string, latencyMs = Number.NaN) => void events.push(`${what} ${Math.round(latencyMs / 100)}`);
  const source = spout(() => ({
    declares: ["v"],
    open: (_out, context) =>
      context.addTaskHook({
        spoutAck: ({ completeLatencyMs }) => record("ack", completeLatencyMs),
        spoutFail: ({ failLatencyMs }) => record("fail", failLatencyMs),
      }),
    nextTuple: async (out) => {
      if (events.length > 0) return out.exhausted();
      out.emit([1], 1);
      await pause(timers, pauseMs);
      events.push("awake");
    },
  }));
  const sink = bolt({
    execute: (tuple, out) => {
      if (boltMs === 0) out[answer](tuple);
      else timers.after(boltMs, () => out[answer](tuple));
    },
  });
  await cluster.complete(buildSpoutBoltPair(source, sink));
  return events;
}

describe("a spout's pause", () => {
  it("does not count towards the latency, but the bolt's time does", async () => {
    assert.deepEqual(await listEvents(1000, 0, "ack"), ["awake", "ack 0"]);
    assert.deepEqual(await listEvents(1000, 300, "ack"), ["awake", "ack 3"]);
    assert.deepEqual(await listEvents(1000, 300, "fail"), ["awake", "fail 3"]);
  });

  it("does not let a complete tree time out", async () => {
    assert.deepEqual(await listEvents(100_000, 0, "ack"), ["awake", "ack 0"]);
  });
});
