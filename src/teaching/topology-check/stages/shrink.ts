/** Looks for a shorter run that shows the same mistake: with fewer faults, with fewer tasks, and with fewer tuples. */
import type { Baseline, Diagnosis } from "../analysis/diagnosis.ts";
import type { RunSummary } from "../analysis/run-summary.ts";
import { mentionInput } from "../analysis/sentences.ts";
import { rebaseViews } from "../analysis/views.ts";
import { listOtherMoments, type PlannedFaults } from "../fault-plans.ts";
import type { Fault, Scenario } from "../runner.ts";

export interface Shrinker {
  readonly baseline: Baseline;
  run(scenario: Scenario): Promise<RunSummary>;
  diagnose(baseline: Baseline, run: RunSummary): Promise<Diagnosis[]>;
}

const inputSizes = [1, 2, 3, 4, 6, 10, 20];
/** The maximum number of fault positions to try for each input size. */
const momentsMax = 6;

/** Takes the cause from the failing run with the fewest faults, because an unrelated fault may hide the real cause. */
export async function removeFaults(found: Diagnosis, { baseline, run, diagnose }: Shrinker): Promise<Diagnosis> {
  const { scenario } = found.run;
  if (scenario.faults.length < 2) return found;
  for (const at of scenario.faults.keys()) {
    const shorter = await run({ ...scenario, faults: scenario.faults.toSpliced(at, 1) });
    const same = (await diagnose(baseline, shorter)).find(({ property }) => property === found.property);
    if (same !== undefined) return removeFaults(same, { baseline, run, diagnose });
  }
  return found;
}

/** Looks for a smaller input that reproduces the mistake. Returns `found` if there is none. */
export async function shrinkInput(found: Diagnosis, { baseline, run, diagnose }: Shrinker): Promise<Diagnosis> {
  if (baseline.isTransactional || found.cause === "input-read-twice" || found.run.scenario.faults.length > 1)
    return found;
  const { scenario, nodes } = found.run;
  // The limit applies per task, so several tasks of a spout would emit more than the reference.
  const isSingle = (id: string) =>
    scenario.faults.length > 0 || nodes.some((node) => node.id === id && node.kind === "spout");
  const [fault] = scenario.faults;
  const keep = (id: string, workers: readonly number[]) => [
    workers[id === fault?.component ? fault.taskIndex : 0] ?? 0,
  ];
  const placement = Object.fromEntries(
    Object.entries(scenario.placement).map(([id, all]) => [id, isSingle(id) ? keep(id, all) : all]),
  );
  for (const tuplesMax of inputSizes) {
    const reference = await run({ ...baseline.reference.scenario, tuplesMax });
    if (reference.record.ending !== "complete") break;
    const small = { ...baseline, reference, views: rebaseViews(baseline.views, reference) };
    for (const plan of listMoments(scenario.faults, reference)) {
      const all = await diagnose(small, await run({ ...scenario, ...plan, placement, tuplesMax }));
      const same = all.find(
        ({ property, cause, component }) =>
          property === found.property && cause === found.cause && component === found.component,
      );
      if (same === undefined) continue;
      return reference.record.limitedSpouts.length === 0
        ? same
        : { ...same, sentence: mentionInput(same.sentence, tuplesMax) };
    }
    if (reference.record.limitedSpouts.length === 0) break;
  }
  return found;
}

function listMoments(faults: readonly Fault[], reference: RunSummary): PlannedFaults[] {
  const [fault] = faults;
  if (fault === undefined) return [{ faults, pauses: [] }];

  const last = reference.scenario.tuplesMax - 1;
  if (fault.kind === "failures") return [{ faults: [{ ...fault, taskIndex: 0, message: last }], pauses: [] }];
  if (fault.kind !== "kill-at-rest")
    return listOtherMoments(reference, fault, Number.POSITIVE_INFINITY).plans.slice(-momentsMax).reverse();
  const pauses = last > 0 ? [last] : [];
  return [null, ...pauses].map((pause) => ({ faults: [{ ...fault, pause }], pauses }));
}
