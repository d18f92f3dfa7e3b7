import assert from "node:assert/strict";
import { it } from "node:test";
import { topologyDefaults } from "../../../../src/storm/topology/index.ts";
import { ErrorThrottle } from "../../../../src/storm/worker/cluster/error-throttle.ts";

it("at most five errors of an executor are reported in ten seconds, counted for each executor", () => {
  const throttle = new ErrorThrottle(topologyDefaults);
  const admitAt = (executor: string, ...seconds: number[]) =>
    seconds.map((s) => throttle.shouldReport(executor, s * 1000));
  assert.deepEqual(admitAt("b 1", 0, 1, 2, 3, 4, 5, 9), [true, true, true, true, true, false, false]);
  assert.deepEqual(admitAt("b 2", 5), [true]);
  assert.deepEqual(admitAt("b 1", 10, 10.001, 11), [false, true, true]);
});
