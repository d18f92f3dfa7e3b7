/** Tests how the table of causes is applied to problems of several machines and clusters. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { type Problem, withoutSymptoms } from "../../../../src/storm/health/index.ts";
import { findSeverity } from "../../../../src/storm/health/report.ts";

function create(code: Problem["code"], more: Partial<Problem> = {}): Problem {
  return { code, severity: "error", subject: { role: "host" }, values: {}, ...more };
}

it("puts a full disk first, names it once, and drops only what that disk explains", () => {
  const full = create("SL-DOCTOR-DISK", { on: "node2", values: { free: 0 } });
  const low = create("SL-DOCTOR-DISK", { on: "node3", values: { free: 500 } });
  const stopped = create("SL-DOCTOR-CLUSTER-IDLE", { symptoms: [], clusterOption: "--cluster a" });
  const elsewhere = create("SL-DOCTOR-HOST-HOME", { on: "node3" });
  const explained = create("SL-DOCTOR-HOST-HOME", { on: "node2" });
  assert.deepEqual(withoutSymptoms([explained, elsewhere, low, full, { ...full }, stopped]), [
    full,
    stopped,
    elsewhere,
    low,
  ]);
});

it("lets a root cause explain only the problems of its own cluster", () => {
  const [own, other] = ["a", "b"].map((name) => create("SL-DOCTOR-SILENT", { clusterOption: `--cluster ${name}` }));
  assert.ok(own !== undefined && other !== undefined);
  const root = create("SL-DOCTOR-HOST-DOWN", { symptoms: [], clusterOption: own.clusterOption });
  const symptoms = [{ code: own.code, severity: own.severity, subject: own.subject }];
  assert.deepEqual(withoutSymptoms([own, other, root]), [{ ...root, symptoms }, other]);
});

it("blames a firewall for a lost quorum, unless a wrong address makes it look like one", () => {
  const listCodes = (...problems: Problem[]) => withoutSymptoms(problems).map(({ code }) => code);
  const apart = create("SL-DOCTOR-ZK-APART");
  const firewall = create("SL-DOCTOR-HOST-FIREWALL");
  const address = create("SL-DOCTOR-HOSTS-FILE", { symptoms: [] });
  assert.deepEqual(listCodes(apart, firewall), [firewall.code]);
  assert.deepEqual(listCodes(apart, firewall, address), [address.code]);
});

it("calls the cause of failed tuples unknown only while no problem of that topology explains them", () => {
  const failed = (topology: string, kind: string) =>
    create("SL-DOCTOR-TUPLES-FAILED", { subject: { topology, component: "spout" }, values: { topology, kind } });
  const noAck = create("SL-DOCTOR-ACK-WRONG", { subject: { topology: "a", component: "bolt" } });
  const kept = [noAck, failed("a", "slow"), failed("b", "unknown")];
  assert.deepEqual(withoutSymptoms([...kept, failed("a", "unknown")]), kept);
  assert.equal(withoutSymptoms([{ ...noAck, severity: "info" }, failed("a", "unknown")]).length, 2);
});

it("marks the subject of a symptom no worse than the symptom itself, or than its root cause", () => {
  const subject = { role: "host", node: "node2" };
  const root: Problem = { code: "SL-DOCTOR-NODE-STOPPED", severity: "error", subject, values: {}, symptoms: [] };
  const server = { role: "drpc", daemon: "drpc1", node: "node1" };
  const call: Problem = { code: "SL-DOCTOR-DRPC-FUNCTION", severity: "warning", subject: server, values: {} };
  const mark = (...problems: Problem[]) => findSeverity(withoutSymptoms(problems), { daemon: "drpc1" });
  assert.equal(withoutSymptoms([root, call]).length, 1);
  assert.equal(mark(root, call), "warning");
  assert.equal(mark({ ...root, severity: "unknown" }, { ...call, severity: "error" }), "unknown");
});
