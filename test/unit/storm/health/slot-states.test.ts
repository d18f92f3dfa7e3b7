/** Checks that a slot's worker is shown as running only while its heartbeat can be trusted. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { DescribedProblem, UiHealthReport } from "../../../../src/storm/health/report.ts";
import { listSlotStates } from "../../../../src/storm/health/slot-states.ts";

const createDaemon = (role: string, host: string, mode: string | null, isUp = true) => ({
  id: `${role}-${host}`,
  role,
  title: role,
  node: host,
  host,
  mode,
  isUp,
});
const zookeeper = createDaemon("zookeeper", "a", "standalone");
const nimbus = createDaemon("nimbus", "a", "leader");
const supervisors = [createDaemon("supervisor", "a", null), createDaemon("supervisor", "b", null, false)];
const slots = ["a", "b"].map((host) => ({ host, port: 6700 }));
const silent: DescribedProblem = {
  code: "SL-DOCTOR-WORKER-SILENT",
  severity: "error",
  subject: { topology: "words" },
  what: { en: "", zh: "" },
  next: null,
};

function listStates(change: Partial<UiHealthReport>, liveWorkers = slots) {
  const health = { daemons: [zookeeper, nimbus, ...supervisors], problems: [], starting: [], drpcFunctions: [] };
  return listSlotStates({ name: "words", slots, liveWorkers }, { ...health, ...change }).map(({ state }) => state);
}

it("calls a worker without heartbeats dead only if its topology has an error", () => {
  assert.deepEqual(listStates({}, slots.slice(1)), ["starting", "used"]);
  const failing = { ...silent, code: "SL-DOCTOR-WORKER-DIED" };
  assert.deepEqual(listStates({ problems: [failing] }, slots.slice(1)), ["dead", "used"]);
});

it("trusts the heartbeat of a worker without a supervisor only while nimbus would remove it", () => {
  assert.deepEqual(listStates({ daemons: [zookeeper, ...supervisors] }), ["used", "unknown"]);
  assert.deepEqual(listStates({ problems: [silent] }), ["used", "unknown"]);
});

it("trusts no heartbeat without ZooKeeper, or from before its outage", () => {
  assert.deepEqual(listStates({ daemons: [nimbus, ...supervisors] }), ["unknown", "unknown"]);
  assert.deepEqual(listStates({ isWatching: false }), ["unknown", "unknown"]);
  assert.deepEqual(listStates({ unconfirmedWorkers: ["a:6700"] }), ["unknown", "used"]);
});
