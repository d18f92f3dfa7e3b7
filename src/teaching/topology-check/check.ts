/** Runs the stages of a check on any runner: reference, control, parallel and fault runs. See docs/check.md. */
import type { Baseline } from "./analysis/diagnosis.ts";
import { findStateView } from "./analysis/named-state.ts";
import { listCompared } from "./analysis/view.ts";
import type { CheckContext, CheckOptions } from "./check-options.ts";
import { describeComponents } from "./graph.ts";
import { applyLabels } from "./labels.ts";
import * as texts from "./reasons.ts";
import type { CheckReport } from "./report.ts";
import type { Runner } from "./runner.ts";
import { tryFaults } from "./stages/faults.ts";
import { tryParallel } from "./stages/parallel.ts";
import { judgeReference, runReference } from "./stages/reference.ts";
import { CheckSession } from "./stages/session.ts";

/**
 * Runs all stages, and returns the report. Rejects with the user's error if the topology fails without a fault, and
 * with the signal's reason if it is aborted.
 */
export async function runCheck(runner: Runner, options: CheckOptions, context: CheckContext): Promise<CheckReport> {
  const labelled = applyLabels(runner);
  const session = new CheckSession(labelled, options, context);
  const reference = await runReference(session);
  let baseline = await judgeReference(session, reference);
  let singleFaults: number | null = null;
  if (baseline !== null) {
    const parallel = await tryParallel(session, baseline);
    baseline = parallel.baseline;
    if (parallel.components !== null) singleFaults = await tryFaults(session, baseline, parallel.components);
    else session.findings.doubt(texts.reasons.workersDiffer, "nothing-lost", "nothing-twice");
  }
  const { name, outside, isTransactional } = runner.topology;
  const { tuplesMax } = reference.scenario;
  const limited = isTransactional && reference.record.ending !== "complete" ? [] : reference.record.limitedSpouts;
  const outcome = reference.toOutcome(options.key === undefined ? undefined : options.result);
  const state = isTransactional && options.result !== undefined ? findStateView(reference, options.result) : null;
  return {
    topology: name,
    components: describeComponents(labelled.topology),
    engine: runner.engine,
    ...session.findings.judge(session.expected),
    compared: listCompared(baseline?.views ?? []),
    outcome: state === null ? outcome : { ...outcome, state: state.readValue(reference) },
    ...(session.control && { control: session.control }),
    notes: [
      // Remove duplicates, because several runs may add the same note.
      ...new Map(session.notes.map((note) => [note.en, note])).values(),
      ...listViewNotes(baseline),
      ...(options.kills === false ? [texts.noteNoKills] : []),
      ...(runner.topology.notes ?? []),
      ...(reference.record.topics ?? []).map(texts.noteTopic),
      ...(outside.length > 0 ? [texts.noteOutside(outside)] : []),
      ...limited.map((spout) => texts.noteLimit(spout, tuplesMax)),
    ],
    tuples: tuplesMax,
    runs: session.runs,
    singleFaults,
  };
}

function listViewNotes(baseline: Baseline | null): CheckReport["notes"] {
  const views = baseline?.views ?? [];
  const partial = views.filter(({ isPartial, instability }) => isPartial === true && instability === null);
  const unstable = views.find(({ instability }) => instability === "order" || instability === "time");
  return [
    ...views.filter(({ ignored = [] }) => ignored.length > 0).map(texts.noteIgnored),
    ...partial.map(({ component }) => texts.notePartialView(component)),
    ...(unstable === undefined ? [] : [texts.noteUnstableView(unstable)]),
  ];
}
