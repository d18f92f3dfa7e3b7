/**
 * Decides what a run's result is, and how it is compared. A correct topology may emit running totals in any order,
 * or put the time into its tuples. So each part of the result has several views, from strict to loose,
 * and the first one counts that all runs without faults agree on. This code is pure.
 */

import { groupingProperties } from "../../../storm/topology/index.ts";
import { isWindowed, listLastBolts } from "../graph.ts";
import { nameState } from "../runner.ts";
import { createAnswerView, createBatchAnswerView } from "./answer-view.ts";
import { areEqual, compareEntries, type Entries, flatten } from "./entries.ts";
import { listFileUses } from "./file-uses.ts";
import { listFileViews, listResultFiles } from "./file-views.ts";
import { isMetric, namesTask } from "./guesses.ts";
import { listLineViews, listPrintedTotalViews, mayPrintOwnId, printsEachTuple } from "./line-views.ts";
import type { RunSummary } from "./run-summary.ts";
import { listStoredViews, listStores } from "./stored-views.ts";
import { createSumView, listOutputViews, listTupleViews } from "./tuple-views.ts";
import { createSnapshotView, listFieldViews, listPublishedViews, mergeTasks } from "./value-views.ts";
import { type ComparedView, isState, showsControl, type Variations, type View, type ViewDifference } from "./view.ts";

export interface ViewOptions {
  readonly isTransactional: boolean;
  /** The name of the result. Default: it is inferred. */
  readonly result?: string | undefined;
  /** The runs that lack a part of the input. A view that shows this comes before all others. Default: none. */
  readonly controls?: readonly RunSummary[];
}

/** Returns no view if the topology has no such result. */
export function chooseViews(reference: RunSummary, variations: Variations, options: ViewOptions): ComparedView[] {
  const chooser = new ViewChooser(reference, variations, options);
  return options.result === undefined ? chooser.infer(options.isTransactional) : chooser.find(options.result);
}

/** Returns the same views, with what another reference has in them. */
export function rebaseViews(views: readonly ComparedView[], reference: RunSummary): ComparedView[] {
  return views.map((view) => ({ ...view, expected: view.read(reference) }));
}

/**
 * Leaves out what a bolt keeps for each task, such as a count for each task that feeds it.
 * Such a field gets further keys in parallel, and such a published map gets keys with the task's number in them.
 */
export function omitBookkeeping(views: readonly ComparedView[], parallel: RunSummary): ComparedView[] {
  return views.filter((view) => {
    if (view.kind !== "fields" && view.kind !== "published") return true;
    const added = [...(view.readTasks?.(parallel) ?? [])].flatMap(([id, value]) => {
      const task = parallel.record.tasks.find((each) => each.id === id) ?? { id, index: 0 };
      const entries = [...flatten(value, [view.name])].filter(
        ([key, { item }]) => item === undefined && !view.expected.has(key),
      );
      return entries.map(([, entry]) => namesTask(entry, task));
    });
    return added.length === 0 || (view.kind === "published" && added.includes(false));
  });
}

/** `expected`: what the run is compared with. Default: the reference. */
export function listDifferences(
  view: ComparedView,
  run: RunSummary,
  expected: Entries = view.expected,
): ViewDifference[] {
  let differences = compareEntries(expected, view.read(run));
  if (differences.length > 0 && (view.kind === "fields" || view.kind === "printed")) {
    // A static field is the same map in all tasks of a worker.
    const byWorker = [...(view.readTasks?.(run) ?? [])].map(
      ([task, value]) => [`${run.getWorker(task)} ${JSON.stringify(value)}`, value] as const,
    );
    const shared = compareEntries(expected, mergeTasks([...new Map(byWorker).values()], view.name));
    if (shared.length < differences.length) differences = shared;
  }
  if (run.get(view.component).died.size > 0 && mayBeCache(view, run))
    differences = differences.filter(({ actual }) => actual !== undefined);
  return differences.map((difference) => ({ ...difference, view }));
}

/**
 * The totals of a bolt that writes may be a cache of its database, which a new task fills again only for
 * the keys that it meets.
 */
export function mayBeCache(view: View, run: RunSummary): boolean {
  if (view.kind !== "fields" || isState(view)) return false;
  const hasFiles = listFileUses(run, view.component).some(({ isChanged }) => isChanged);
  return run.record.mayWriteUnseen === true || hasFiles || run.get(view.component).written.length > 0;
}

/** Returns true if the bolt has several tasks, and chance does not decide which gets a tuple. */
export function isKeyedOverTasks(run: RunSummary, component: string): boolean {
  const { inputs = [] } = run.nodes.find(({ id }) => id === component) ?? {};
  const isKeyed = inputs.every(({ grouping }) => groupingProperties[grouping.type].routing !== "scattered");
  return isKeyed && (run.scenario.placement[component]?.length ?? 1) > 1;
}

/** Returns true if each of several tasks has printed a report about its own keys. `task-reports.ts` compares these. */
export function hasTaskReports(view: View, run: RunSummary): boolean {
  return view.isByTask === true && isKeyedOverTasks(run, view.component);
}

class ViewChooser {
  readonly #controls: readonly RunSummary[];
  readonly #reference: RunSummary;
  readonly #variations: Variations;
  readonly #bolts: readonly string[];
  readonly #lastBolts: readonly string[];

  constructor(reference: RunSummary, variations: Variations, { isTransactional, controls = [] }: ViewOptions) {
    this.#controls = controls;
    this.#reference = reference;
    this.#variations = variations;
    // Trident runs all operations up to the first repartitioning in the tasks of their source.
    this.#bolts = reference.nodes.filter(({ kind }) => kind === "bolt" || isTransactional).map(({ id }) => id);
    this.#lastBolts = listLastBolts(reference.nodes).map(({ id }) => id);
  }

  find(name: string): ComparedView[] {
    const reference = this.#reference;
    const published = this.#bolts
      .flatMap((id) => listPublishedViews(reference, id))
      .filter((view) => view.name === name);
    if (published.length === 0 && this.#lastBolts.includes(name)) {
      const tuples = this.#chooseTupleViews(name);
      return [...tuples, ...this.#chooseOutputViews(name, tuples).map((view) => ({ ...view, isAuxiliary: true }))];
    }
    const files = this.#bolts.flatMap((id) => this.#chooseFileViews(id)).filter((view) => view.name === name);
    if (files.length > 0) return files;
    const fields = this.#bolts.flatMap((id) =>
      Object.keys(reference.get(id).snapshots.at(-1)?.fields ?? {})
        .filter((field) => `${id}.${field}` === name || (field === name && this.#lastBolts.includes(id)))
        .map((field) => createSnapshotView(reference, id, "fields", field)),
    );
    const stored = this.#bolts.flatMap((id) => this.#chooseStoredViews(id)).filter((view) => view.name === name);
    return ([published, fields, stored].find((views) => views.length > 0) ?? []).map((view) => this.#compare(view));
  }

  infer(isTransactional: boolean): ComparedView[] {
    const reference = this.#reference;
    const answering = reference.nodes.filter(({ drpcRole }) => drpcRole === "answers");
    if (answering.length > 0) return answering.map(({ id }) => this.#compare(createAnswerView(id)));
    const all = this.#bolts.flatMap((id) => listPublishedViews(reference, id));
    const results = all.filter(({ component, name }) => {
      const { snapshots, executed } = reference.get(component);
      return !isMetric(snapshots.at(-1)?.published[name] ?? null, executed.length);
    });
    // A count of tuples is the result of a topology that shows nothing else.
    const hasOutput = this.#bolts.some((id) => reference.get(id).lines.length > 0 && this.#lastBolts.includes(id));
    const counts = all.filter((view) => [...view.read(reference).values()].some(({ value }) => value !== 0));
    const published = results.length > 0 || hasOutput ? results : counts;
    const views = this.#bolts.flatMap((id) => {
      const files = this.#inferFiles(id, isTransactional);
      const own = published.filter(({ component }) => component === id);
      const stored = this.#chooseStoredViews(id);
      if (isTransactional) return [...[...own, ...stored].map((view) => this.#compare(view)), ...files];
      // The state of a stateful bolt also has what it only needs for itself, such as the ids that it has seen.
      const values = [...own, ...stored.filter(({ name }) => name !== nameState(id))].map((view) =>
        this.#compare(view),
      );
      if (!this.#lastBolts.includes(id)) return [...values, ...files];
      if (files.length === 0) return values.length > 0 ? values : this.#inferLastBolt(id);
      // A file may be only a log, beside totals in memory.
      return [
        ...files,
        ...(values.length > 0 ? values : listFieldViews(reference, id).map((view) => this.#compare(view))),
      ];
    });
    return isTransactional ? this.#addBatchOutput(views) : views;
  }

  /** What Trident prints counts only if it shows nothing else. */
  #addBatchOutput(views: readonly ComparedView[]): ComparedView[] {
    const reference = this.#reference;
    const answering = new Set(
      reference.record.events.flatMap(({ kind, task }) => (kind === "answer" ? [reference.getComponent(task)] : [])),
    );
    const all = [...views, ...[...answering].map((id) => this.#compare(createBatchAnswerView(id)))];
    if (all.length > 0) return all;
    return this.#lastBolts.flatMap((id) => this.#chooseLineViews(id, false, true));
  }

  /** A file that differs from run to run is a log or a position, unless it is all that a last bolt writes. */
  #inferFiles(id: string, isTransactional: boolean): ComparedView[] {
    const all = this.#chooseFileViews(id);
    const stable = all.filter(({ instability }) => instability === null);
    if (!isTransactional && !this.#lastBolts.includes(id)) return stable;
    return stable.length > 0 ? all.filter(({ instability }) => instability !== "chance") : all;
  }

  #chooseFileViews(id: string): ComparedView[] {
    return listResultFiles(this.#reference, id).flatMap((name) =>
      this.#choose(listFileViews(this.#reference, id, name, this.#variations)),
    );
  }

  #chooseStoredViews(id: string): ComparedView[] {
    return listStores(this.#reference, id).flatMap((name) =>
      this.#choose(listStoredViews(this.#reference, id, name, this.#variations)),
    );
  }

  #chooseLineViews(id: string, isFinal: boolean, areTuplesExact: boolean): ComparedView[] {
    return this.#choose(listLineViews(this.#reference, id, this.#variations, { isFinal, areTuplesExact }));
  }

  #inferLastBolt(id: string): readonly ComparedView[] {
    const reference = this.#reference;
    const fields = listFieldViews(reference, id);
    const held = fields.length > 0 ? fields : this.#chooseStoredViews(id);
    const hasWindows = isWindowed(reference.nodes, id);
    if (held.length > 0) {
      // The states of several tasks may look like one, although each task has taken the same key for a new one.
      const lines =
        hasWindows && !held.some(isState) ? this.#chooseLineViews(id, false, true) : this.#listParallelLineViews(id);
      return [...held.map((view) => this.#compare(view)), ...lines];
    }
    const tuples = this.#chooseTupleViews(id);
    const areTuplesExact = tuples[0]?.kind === "tuples";
    // If totals reach the bolt, those that it prints are not its own. Those of windows may grow by chance.
    const totals = areTuplesExact && !hasWindows ? listPrintedTotalViews(reference, id, this.#variations) : [];
    const isLinePerTuple = printsEachTuple(reference, id, this.#variations);
    const phases = isLinePerTuple ? [true] : [false, true];
    const lines = phases.flatMap((isFinal) => this.#chooseLineViews(id, isFinal, areTuplesExact));
    // A line may have a part from a variable that only one worker has.
    const parallelLines =
      isLinePerTuple && areTuplesExact && !mayPrintOwnId(reference, id) ? this.#listParallelLineViews(id) : [];
    return [
      ...totals.map((view) => this.#compare(view)),
      ...tuples,
      ...lines,
      ...parallelLines,
      ...this.#chooseOutputViews(id, tuples),
    ];
  }

  #listParallelLineViews(id: string): ComparedView[] {
    const [first] = listLineViews(this.#reference, id, this.#variations, { isFinal: false, areTuplesExact: true });
    const all = first && this.#compare(first);
    return all?.isByTask === false && all.instability === null ? [{ ...all, isOnlyForParallel: true }] : [];
  }

  #chooseTupleViews(id: string): ComparedView[] {
    const chosen = this.#choose(listTupleViews(this.#reference, id, this.#variations));
    if (chosen[0]?.instability !== "time") return chosen;
    const sums = this.#compare(createSumView(this.#reference, id, this.#variations));
    return sums.instability === null && sums.expected.size > 0 ? [sums, ...chosen] : chosen;
  }

  /**
   * The number of lines depends on what the tuples depend on, even if the runs without faults happen to agree on it.
   */
  #chooseOutputViews(id: string, tuples: readonly ComparedView[]): ComparedView[] {
    const { instability = null, dependsOnOrder = false } = tuples.at(-1) ?? {};
    const views = this.#choose(listOutputViews(this.#reference, id));
    return instability === null ? views : views.map((view) => ({ ...view, instability, dependsOnOrder }));
  }

  /**
   * If no view is stable, one that chance does not change can still be compared with a run of the same order and pace.
   */
  #choose(views: readonly View[]): ComparedView[] {
    const all = views.map((view) => this.#compare(view));
    const seen = all.filter((view) => view.showsControl);
    const compared = seen.length > 0 ? seen : all;
    const best =
      compared.find(({ instability }) => instability === null) ??
      compared.find(({ instability }) => instability !== "chance") ??
      compared[0];
    return best === undefined ? [] : [best];
  }

  #compare(view: View): ComparedView {
    const expected = view.read(this.#reference);
    const causes = (["chance", "time", "order"] as const).filter(
      (cause) => !areEqual(expected, view.read(this.#variations[cause])),
    );
    const compared = { ...view, expected, instability: causes[0] ?? null, dependsOnOrder: causes.includes("order") };
    return { ...compared, showsControl: showsControl(compared, this.#controls) };
  }
}
