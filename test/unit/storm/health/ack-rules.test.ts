import assert from "node:assert/strict";
import { it } from "node:test";
import { must } from "../../../../src/platform/base/index.ts";
import { fillText } from "../../../../src/platform/i18n/index.ts";
import type { ExecutorSummary } from "../../../../src/platform/wire/thrift/index.ts";
import { buildHealthReport, type HealthFacts, problemTexts } from "../../../../src/storm/health/index.ts";
import { samplingNote } from "../../../../src/storm/health/texts/cause-texts.ts";
import { createBolt, createSpout, withTopology } from "../../../kit/health-facts.ts";
import { textPattern } from "../../../kit/index.ts";

const waiting = createSpout({ acked: 0 }, { pending: 7 });
const silent = createBolt({ executed: 7, acked: 0 });
const unacked = problemTexts["SL-DOCTOR-TUPLES-UNACKED"].what;
const reported = { bolt: "Split", topology: "wc", executed: 7, sampling: "", spout: "lines" };

function diagnose(executors: ExecutorSummary[], more: Partial<HealthFacts["topologies"][number]> = {}): string {
  return buildHealthReport(withTopology({ executors }, more), "")
    .problems.map(({ what }) => what.en)
    .join("\n");
}

/** Diagnoses a Java topology that samples one tuple in 20. */
function diagnoseSampled(tracked: number, executed: number): string {
  const emitted = new Map([["600", new Map([["__ack_init", tracked]])]]);
  const bolt = createBolt({ executed, acked: 0 });
  const stats = { ...must(bolt.stats, "the bolt's statistics"), rate: 20 };
  return diagnose([createSpout({ acked: 0 }, { emitted, rate: 20 }), { ...bolt, stats }]);
}

it("a bolt that has acked nothing is reported before any tuple has failed", () => {
  assert.equal(diagnose([waiting, silent]), fillText(unacked, reported).en);
});

it("a bolt is reported even if another bolt has failed a tuple", () => {
  const failing = createBolt({ id: "mail", input: "b-0", executed: 7, acked: 6, failed: 1 });
  const spout = createSpout({ acked: 0, failed: 1 }, { pending: 6 });
  assert.match(diagnose([spout, silent, failing]), textPattern(unacked, reported));
});

it("a bolt is not reported if no tuple is tracked, or if it has only just started", () => {
  assert.equal(diagnose([createSpout({ acked: 0 }), silent]), "");
  assert.equal(diagnose([waiting, { ...silent, uptime_secs: 1 }]), "");
});

it("a bolt is not reported if it may be waiting for a window, a tick, a checkpoint or a DRPC result", () => {
  assert.equal(diagnose([waiting, silent], { names: new Map([["b-0", "JoinResult"]]) }), "");
  assert.equal(diagnose([waiting, silent], { windowedBolts: ["b-0"] }), "");
  assert.equal(diagnose([waiting, silent], { tickedBolts: ["b-0"] }), "");
  assert.equal(diagnose([waiting, silent, { ...createSpout(), component_id: "$checkpointspout" }]), "");
});

it("sampled counts are reported as such, and only when chance cannot explain them", () => {
  assert.match(diagnoseSampled(60, 60), textPattern(unacked, { executed: 60, sampling: samplingNote.en }));
  assert.equal(diagnoseSampled(60, 40), "");
  assert.equal(diagnoseSampled(40, 400), "");
});
