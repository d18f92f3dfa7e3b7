/** Checks which problem a view gives as the reason for a request that nimbus has not answered. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { buildHealthReport, type HealthFacts } from "../../../../src/storm/health/index.ts";
import { findNimbusOutage } from "../../../../src/storm/health/report.ts";
import { withDaemons, withTopology } from "../../../kit/health-facts.ts";

const stopped = { process: "stopped", responds: false } as const;
const noDrpc = withDaemons(/drpc/, stopped, withTopology());
const noNimbus = withDaemons(/nimbus/, stopped, { ...noDrpc, summary: null, topologies: [] });
const find = (facts: HealthFacts) => findNimbusOutage(buildHealthReport(facts, ""));

it("an unrelated daemon that is down is no reason", () => {
  assert.equal(find(noDrpc), undefined);
});

it("a stopped nimbus is the reason, unless ZooKeeper has no quorum", () => {
  assert.deepEqual(find(noNimbus)?.subject, { role: "nimbus", daemon: "nimbus1", node: "node1" });
  assert.equal(find(withDaemons(/zookeeper/, { mode: "looking" }, noNimbus))?.code, "SL-DOCTOR-ZK-APART");
});
