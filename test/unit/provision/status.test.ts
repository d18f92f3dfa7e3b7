import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { defaultSpec } from "../../../provision/cluster/cluster-spec.ts";
import { layoutCluster, listUiUrls } from "../../../provision/cluster/layout.ts";
import { type DaemonFacts, describeDaemons } from "../../../provision/operations/daemon-status.ts";
import { listRecentErrors } from "../../../provision/operations/status.ts";
import type { ProcessRow } from "../../../provision/site/site.ts";
import type { TopologyInfo } from "../../../src/platform/wire/thrift/index.ts";
import { assertEvery } from "../../kit/index.ts";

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
  assert.deepEqual(listRecentErrors({ errors, executors: [] } as unknown as TopologyInfo, nowSecs), [
    { component: "split", worker: "node2:6700", secondsAgo: 5, text: "boom" },
  ]);
});

it("an error is over when all executors have run for a while, and it has not come again", () => {
  const stats = { specific: {} };
  const isOver = (secondsAgo: number, ...executors: object[]) => {
    const errors = new Map([["split", [{ error: "boom", error_time_secs: 1000 - secondsAgo }]]]);
    return listRecentErrors({ errors, executors } as unknown as TopologyInfo, 1000)[0]?.isOver === true;
  };
  assert.equal(isOver(40, { stats, uptime_secs: 35 }), true);
  assert.equal(isOver(180, { stats, uptime_secs: 2 }), true, "the restart has another cause");
  assert.equal(isOver(8, { stats, uptime_secs: 500 }), false, "it is still reported");
  assert.equal(isOver(40, { stats, uptime_secs: 500 }, { stats, uptime_secs: 2 }), false, "a worker has just started");
  assert.equal(isOver(40, { stats, uptime_secs: 500 }, { uptime_secs: 0 }), false, "a worker is silent");
});

describe("status without an answer", () => {
  const layout = layoutCluster(defaultSpec, "/cluster", true);
  const describeAs = (state: ProcessRow["state"], changes: Partial<DaemonFacts> = {}) => {
    const rows = layout.daemons.map(({ id, role, node }) => ({
      id,
      role,
      node,
      state,
      pid: null,
      ports: [],
      topology: null,
    }));
    const silentUi = listUiUrls(layout).map((url) => new URL(url).host);
    const facts = {
      rows,
      roles: [null, null, null],
      summary: null,
      isLeaderless: false,
      silentDrpc: ["node1:3774"],
      silentUi,
    };
    return describeDaemons(layout, { ...facts, ...changes }).map(({ well, text }) => `${well} ${text.en}`);
  };

  it("does not know a cluster whose processes run, or whose hosts cannot be reached", () => {
    assert.deepEqual(describeAs("running").slice(0, 5), [
      "null ZooKeeper: the leader is not known (0 of 3 servers answer this machine)",
      "null nimbus: not known, since none answers this machine",
      "null supervisors: 2 of 2 run; their slots are not known without nimbus",
      "null DRPC: 0 of 1 answer this machine",
      "null UI: does not answer",
    ]);
    assertEvery(describeAs("lost").slice(0, 5), (line) => line.startsWith("null "));
  });

  it("knows that stopped processes do not work", () => {
    assert.deepEqual(describeAs("stopped").slice(0, 2), [
      "false ZooKeeper: no majority serves clients (0 of 3 servers answer)",
      "false nimbus: none leads",
    ]);
    assertEvery(describeAs("stopped"), (line) => line.startsWith("false "));
  });

  it("believes a server that has no majority, and a nimbus that knows no leader", () => {
    assert.equal(describeAs("running", { roles: ["looking", null, null] })[1], "false nimbus: none leads");
    assert.equal(describeAs("running", { isLeaderless: true })[1], "false nimbus: none leads");
    assert.match(describeAs("running", { roles: ["follower", null, null] })[0] ?? "", /^null /);
  });
});
