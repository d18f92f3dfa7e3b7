import assert from "node:assert/strict";
import { it } from "node:test";
import { listRecentErrors } from "../../../provision/operations/status.ts";
import type { TopologyInfo } from "../../../src/platform/wire/thrift/index.ts";

it("status shows the newest error of each component with its age, and leaves out old ones", () => {
  const nowSecs = 1_800_000_000;
  const createError = (secondsAgo: number) => ({
    error: "boom\n at x",
    error_time_secs: nowSecs - secondsAgo,
    host: "node2",
    port: 6700,
  });
  const errors = new Map([
    ["split", [createError(5), createError(9)]],
    ["count", [createError(86_400)]],
    ["spout", []],
  ]);
  assert.deepEqual(listRecentErrors({ errors } as unknown as TopologyInfo, nowSecs), [
    { component: "split", worker: "node2:6700", secondsAgo: 5, text: "boom" },
  ]);
});
