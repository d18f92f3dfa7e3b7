/** Tests the busy share that a thread reports. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { LoadMonitor, type LoadMonitorOptions } from "../../../../src/storm/executor/load-monitor.ts";

it("reports a steady share for slow calls that fall unevenly into the seconds, and forgets them", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "node1" });
  const busyMs = [600, 900, 300, 900, 300];
  const turns = { takeBusyMs: () => busyMs.shift() ?? 0 };
  const monitor = new LoadMonitor({ runtime, turns, onSecond: () => {} } as unknown as LoadMonitorOptions);
  monitor.start(() => []);
  await world.run({ forMs: 5500 });
  assert.equal(monitor.busyShare.toFixed(1), "0.6");
  await world.run({ forMs: 5000 });
  assert.equal(monitor.busyShare, 0);
  monitor.stop();
});
