/** Finds out why a run with several tasks or workers differs from the reference. This code is pure. */
import { listLastBolts, listSpouts, listUpstream } from "../graph.ts";
import { type Baseline, type Diagnosis, findWitnesses, mentions, takeEnds } from "./diagnosis.ts";
import { compareEntries, countTuples, flatten, formatValue } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { describeDifference, describeParallelMistake, describeParts, describeReadTwice } from "./sentences.ts";
import { getTrace } from "./trace.ts";
import { type ComparedView, listDifferences, type ViewDifference } from "./views.ts";

const property = "same-in-parallel";

/** Returns one diagnosis for each spout whose tasks emit the same input. */
export function findReadTwice({ reference, views }: Baseline, run: RunSummary): Diagnosis[] {
  const trace = getTrace(run);
  return listSpouts(run.nodes).flatMap((component) => {
    const expected = countTuples(reference.get(component).emitted);
    if (reference.record.limitedSpouts.includes(component)) {
      // A generator that repeats a few tuples has no input.
      if (expected.size * 2 < reference.get(component).emitted.length) return [];
    } else if (listDifferences(views, run).length === 0) return [];
    const actual = countTuples(run.get(component).emitted);
    const doubled = [...expected].filter(([key, count]) => Number(actual.get(key) ?? 0) >= 2 * Number(count));
    const [key] = doubled[0] ?? [];
    if (doubled.length < expected.size * 0.9) return [];
    const copies = trace.emits.filter((emit) => emit.component === component && formatValue(emit.event.values) === key);
    const firsts = [...Map.groupBy(copies, ({ event }) => event.task).values()].flatMap((emits) => emits.slice(0, 1));
    if (key === undefined || firsts.length < 2) return [];
    const witnesses = takeEnds(trace.executions.filter(({ emit }) => emit !== null && firsts.includes(emit)));
    const sentence = describeReadTwice(component, firsts.length, key);
    return [{ property, cause: "input-read-twice", component, sentence, run, listWitnesses: () => witnesses }];
  });
}

/** Call it for a run whose spouts emit what they emit in the reference. Null: nothing differs for certain. */
export function findParallelMistake(baseline: Baseline, run: RunSummary): Diagnosis | null {
  const stable = baseline.views.filter(({ instability }) => instability === null);
  const [difference] = listDifferences(stable, run).filter(({ view }) => view.kind !== "output");
  const split = difference === undefined ? findSplitTotal(stable, run) : undefined;
  const shown = difference ?? split;
  if (shown === undefined) return null;
  const component =
    split === undefined ? findFirstDeviation(baseline, run, shown.view.component) : shown.view.component;
  const tasks = run.scenario.placement[component] ?? [];
  const isOneWorker = Object.values(run.scenario.placement)
    .flat()
    .every((worker) => worker === 0);
  // A run with several workers comes only after the same tasks were right in one.
  const cause =
    !isOneWorker || sharesValue(shown.view, run) ? "shared-variable" : tasks.length > 1 ? "key-split" : "unknown";
  const effect = split === undefined ? describeDifference(shown) : describeParts(split, split.parts);
  const node = run.nodes.find(({ id }) => id === component);
  const sentence = describeParallelMistake(
    cause,
    { component, tasks: tasks.length, inputs: node?.inputs ?? [], isOneWorker },
    effect,
  );
  const listWitnesses = () => {
    const own = findWitnesses(getTrace(run), shown);
    // A tuple that is missing has no execution at the last bolt.
    const isMissing = shown.actual === undefined && component !== shown.view.component;
    return isMissing ? findWitnesses(getTrace(run), { key: shown.key, view: { ...shown.view, component } }) : own;
  };
  return { property, cause, component, sentence, run, listWitnesses };
}

/** storm-lab adds up what tasks publish, and that hides it when no task of a last bolt knows the total of a key. */
function findSplitTotal(
  views: readonly ComparedView[],
  run: RunSummary,
): (ViewDifference & { parts: number[] }) | undefined {
  const lastBolts = listLastBolts(run.nodes).map(({ id }) => id);
  for (const view of views) {
    const { finals, executed } = run.get(view.component);
    if (view.readTasks === undefined || !lastBolts.includes(view.component) || finals.size < 2) continue;
    const byTask = [...view.readTasks(run).values()].map((value) => flatten(value, view.name));
    for (const [key, expected] of view.expected) {
      const parts = byTask
        .map((entries) => entries.get(key))
        .filter((part) => typeof part === "number" && part !== 0) as number[];
      if (parts.length < 2 || parts.includes(expected as number) || key.includes(" ∋ ")) continue;
      const path = key.slice(view.name.length);
      if (executed.some((values) => mentions(path, values))) return { view, key, expected, actual: parts[0], parts };
    }
  }
  return undefined;
}

/** True: two tasks each publish the whole value, so it is one variable. */
function sharesValue(view: ComparedView, run: RunSummary): boolean {
  if (view.kind !== "published") return false;
  const whole = [...(view.readTasks?.(run).values() ?? [])].filter(
    (value) => compareEntries(view.expected, flatten(value, view.name)).length === 0,
  );
  return whole.length > 1;
}

/** Returns the first bolt on the way to `last` that emits other tuples than in the reference. One with several tasks comes first. */
function findFirstDeviation({ reference }: Baseline, run: RunSummary, last: string): string {
  const upstream = listUpstream(run.nodes, last);
  const deviating = run.nodes.filter(({ id, kind }) => {
    if (kind === "spout" || !upstream.includes(id)) return false;
    return (
      id === last || compareEntries(countTuples(reference.get(id).emitted), countTuples(run.get(id).emitted)).length > 0
    );
  });
  return (deviating.find(({ id }) => (run.scenario.placement[id]?.length ?? 1) > 1) ?? deviating[0])?.id ?? last;
}
