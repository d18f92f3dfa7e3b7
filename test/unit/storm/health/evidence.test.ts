/** A cause is named only with evidence for it, and an error is current only while its cause lasts. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { fillStoredText } from "../../../../src/platform/i18n/index.ts";
import { findProblems, type HealthFacts } from "../../../../src/storm/health/index.ts";
import { causeTexts, periodTexts } from "../../../../src/storm/health/texts/cause-texts.ts";
import {
  createBolt,
  createSpout,
  nowSecs,
  silentExecutor,
  withDaemons,
  withTopology,
} from "../../../kit/health-facts.ts";

/** Half of the tuples have failed. `uptime_secs` is that of the only worker. */
function withFailures(latencyMs: number, uptime_secs = 300, failure_age_secs = 0): HealthFacts {
  const executors = [createSpout({ acked: 100, failed: 100, latencyMs }, { failure_age_secs }), createBolt()];
  return withTopology({ executors: executors.map((each) => ({ ...each, uptime_secs })) });
}

const powerOff = (facts: HealthFacts, host = "node3") =>
  withDaemons(/supervisor/, { node: host, host, process: "lost", responds: false }, facts);

for (const [title, facts, cause] of [
  ["nothing points to a cause", withFailures(20), "unknown"],
  ["the acked tuples have waited long", withFailures(20_000), "timeout"],
  ["the worker has moved from a host that is off", powerOff(withFailures(20_000, 50)), "lostNode"],
  ["the topology never ran on the host that is off", powerOff(withFailures(20)), "unknown"],
] as const)
  it(`the cause of failed tuples is "${cause}" if ${title}`, () => {
    const failed = findProblems(facts).find(({ code }) => code === "SL-DOCTOR-TUPLES-FAILED");
    assert.deepEqual(failed?.values.cause, fillStoredText(causeTexts[cause].what, { node: "node3" }));
  });

it("a host that is off is not the cause of failures that stopped long ago", () => {
  const problems = findProblems(powerOff(withFailures(20_000, 300, 120), "node2"));
  assert.equal(problems.find(({ code }) => code === "SL-DOCTOR-TUPLES-FAILED")?.values.kind, "unknown");
});

for (const [medianSecs, kind] of [
  [20, "lostNode"],
  [200, "unknown"],
] as const)
  it(`with a host off, the cause is "${kind}" if half of the failures are ${medianSecs} s old`, () => {
    const spout = createSpout(
      { acked: 100, failed: 100 },
      { failure_age_secs: 0, median_failure_age_secs: medianSecs },
    );
    const problems = findProblems(powerOff(withTopology({ executors: [spout, createBolt()] }), "node2"));
    assert.equal(problems.find(({ code }) => code === "SL-DOCTOR-TUPLES-FAILED")?.values.kind, kind);
  });

for (const [report_age_secs, kind] of [
  [1, "restart"],
  [280, "unknown"],
] as const)
  it(`the cause is "${kind}" if a worker reported a short uptime ${report_age_secs} s ago`, () => {
    const spout = createSpout({ acked: 100, failed: 30 }, { failure_age_secs: 0 });
    const executors = [
      { ...spout, uptime_secs: 300 },
      { ...createBolt(), port: 6701, uptime_secs: 20, report_age_secs },
    ];
    const problems = findProblems(withTopology({ executors }));
    assert.equal(problems.find(({ code }) => code === "SL-DOCTOR-TUPLES-FAILED")?.values.kind, kind);
  });

it("a worker's own error is described in both languages", () => {
  const error = { error: "no heartbeat", headline_zh: "没有心跳", error_time_secs: nowSecs, host: "node2", port: 6700 };
  const executors = [{ ...createSpout(), port: 6701 }, silentExecutor];
  const problems = findProblems(withTopology({ errors: new Map([["__system", [error]]]), executors }));
  const died = problems.find(({ code }) => code === "SL-DOCTOR-WORKER-DIED");
  assert.deepEqual(died?.values.error, { en: "no heartbeat", zh: "没有心跳" });
});

for (const [uptimeSecs, window] of [
  [50, ":all-time"],
  [700, "600"],
] as const)
  it(`the failures of a worker that is ${uptimeSecs} s old are said to cover the window ${window}`, () => {
    const failed = findProblems(withFailures(20, uptimeSecs)).find(({ code }) => code === "SL-DOCTOR-TUPLES-FAILED");
    assert.deepEqual(failed?.values.period, periodTexts[window]);
  });

/** The worker is down. `ages` has the seconds since the last error of each component. */
function withErrors(ages: Readonly<Record<string, number>>, supervisorSecs = 400): HealthFacts {
  const errors = Object.entries(ages).map(([id, secs]) => {
    const error = { error: "Error: no", error_time_secs: nowSecs - secs, host: "node2", port: 6700 };
    return [id, [error]] satisfies [string, unknown];
  });
  const executors = [{ ...createSpout(), port: 6701 }, silentExecutor];
  return withTopology({ errors: new Map(errors), executors }, {}, { uptime_secs: supervisorSecs });
}

for (const [title, facts, expected] of [
  ["it has just died", withErrors({ __system: 40 }), ["WORKER-DIED"]],
  ["it has run since, and a bolt has thrown", withErrors({ __system: 40, "b-0": 2 }), ["COMPONENT-ERROR"]],
  ["its node has restarted since", withErrors({ __system: 110 }, 100), []],
  ["a bolt threw minutes ago", withErrors({ "b-0": 200 }), []],
] as const)
  it(`a worker that is down has the errors [${expected}] if ${title}`, () => {
    const codes = findProblems(facts).map(({ code }) => code.replace("SL-DOCTOR-", ""));
    assert.deepEqual(
      codes.filter((code) => code !== "WORKER-SILENT"),
      expected,
    );
  });

for (const [ageSecs, code] of [
  [70, "SL-DOCTOR-COMPONENT-ERROR"],
  [450, "SL-DOCTOR-RECOVERED"],
] as const)
  it(`an error from ${ageSecs} s ago is ${code} if tuples have failed for 10 s`, () => {
    const error = { error: "Error: no", error_time_secs: nowSecs - ageSecs, host: "node2", port: 6700 };
    const executors = [createSpout({ acked: 100, failed: 10 }, { failing_secs: 10 }), createBolt()];
    const problems = findProblems(withTopology({ errors: new Map([["b-0", [error]]]), executors }));
    assert.equal(problems.find(({ values }) => "error" in values)?.code, code);
  });
