/**
 * Decides what a run's result is, and how it is compared. A correct topology may emit running totals in any order, or
 * put the time into its tuples. So each part of the result has several views, from strict to loose, and the check uses
 * the first on which all fault-free runs agree. This code is pure.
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
import { findStateView } from "./named-state.ts";
import type { RunSummary } from "./run-summary.ts";
import { listStoredViews, listStores } from "./stored-views.ts";
import { createFinalView, createSumView, listOutputViews, listTupleViews } from "./tuple-views.ts";
import { createSnapshotView, listFieldViews, listPublishedViews, mergeTasks } from "./value-views.ts";
import { type ComparedView, isState, showsControl, type Variations, type View, type ViewDifference } from "./view.ts";

export interface ViewOptions {
  readonly isTransactional: boolean;
  /** The name of the result. Default: it is inferred. */
  readonly result?: string | undefined;
  /** See `CheckOptions`. */
  readonly key?: number | undefined;
  /** The runs with part of the input withheld. Views that change in them are preferred. Default: none. */
  readonly controls?: readonly RunSummary[];
}

/** Returns no view if the topology has no such result. */
export function chooseViews(reference: RunSummary, variations: Variations, options: ViewOptions): ComparedView[] {
  const chooser = new ViewChooser(reference, variations, options);
  return options.result === undefined ? chooser.infer(options.isTransactional) : chooser.find(options.result, options);
}

/** Returns the same views, with expected values from a different reference run. */
export function rebaseViews(views: readonly ComparedView[], reference: RunSummary): ComparedView[] {
  return views.map((view) => ({ ...view, expected: view.read(reference) }));
}

/**
 * Omits the views of a bolt's per-task bookkeeping, such as a count per upstream task. A parallel run reveals them: a
 * field gets extra keys, or a published map gets keys that contain a task number.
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

/** Compares a run's view with `expected`, which defaults to the view of the reference run. */
export function listDifferences(
  view: ComparedView,
  run: RunSummary,
  expected: Entries = view.expected,
): ViewDifference[] {
  let differences = compareEntries(expected, view.read(run));
  if (differences.length > 0 && (view.kind === "fields" || view.kind === "printed")) {
    // Count equal maps within one worker only once, because they may be a single static field.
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

/** Returns true if a bolt's totals may be a cache of its database, which a restarted task refills only on demand. */
export function mayBeCache(view: View, run: RunSummary): boolean {
  if (view.kind !== "fields" || isState(view)) return false;
  const hasFiles = listFileUses(run, view.component).some(({ isChanged }) => isChanged);
  return run.record.mayWriteUnseen === true || hasFiles || run.get(view.component).written.length > 0;
}

/** Returns true if the bolt has several tasks and a deterministic grouping. */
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
    // In Trident, spouts count as bolts, because they run all operations up to the first repartitioning.
    this.#bolts = reference.nodes.filter(({ kind }) => kind === "bolt" || isTransactional).map(({ id }) => id);
    this.#lastBolts = listLastBolts(reference.nodes).map(({ id }) => id);
  }

  find(name: string, { key, isTransactional }: ViewOptions): ComparedView[] {
    const reference = this.#reference;
    const state = isTransactional ? findStateView(reference, name) : null;
    if (state !== null) return [this.#compare(state)];
    if (key !== undefined && this.#bolts.includes(name)) return [this.#compare(createFinalView(reference, name, key))];
    const published = this.#bolts
      .flatMap((id) => listPublishedViews(reference, id))
      .filter((view) => view.name === name);
    if (published.length === 0 && this.#lastBolts.includes(name)) {
      // A bolt is often named after the map that holds its result.
      if (Object.hasOwn(reference.get(name).snapshots.at(-1)?.fields ?? {}, name))
        return [this.#compare(createSnapshotView(reference, name, "fields", name))];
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
    // A published tuple counter is used as the result only if the topology has no other output.
    const hasOutput = this.#bolts.some((id) => reference.get(id).lines.length > 0 && this.#lastBolts.includes(id));
    const counts = all.filter((view) => [...view.read(reference).values()].some(({ value }) => value !== 0));
    const published = results.length > 0 || hasOutput ? results : counts;
    const views = this.#bolts.flatMap((id) => {
      const files = this.#inferFiles(id, isTransactional);
      const own = published.filter(({ component }) => component === id);
      const stored = this.#chooseStoredViews(id);
      if (isTransactional) return [...[...own, ...stored].map((view) => this.#compare(view)), ...files];
      // Skip a stateful bolt's stored state, because it also contains internal data such as ids for deduplication.
      const values = [...own, ...stored.filter(({ name }) => name !== nameState(id))].map((view) =>
        this.#compare(view),
      );
      if (!this.#lastBolts.includes(id)) return [...values, ...files];
      if (files.length === 0) return values.length > 0 ? values : this.#inferLastBolt(id);
      // Compare the in-memory values too, because the file may be just a log.
      return [
        ...files,
        ...(values.length > 0 ? values : listFieldViews(reference, id).map((view) => this.#compare(view))),
      ];
    });
    return isTransactional ? this.#addBatchOutput(views) : views;
  }

  /** Adds a Trident topology's printed output, but only if it has no other result. */
  #addBatchOutput(views: readonly ComparedView[]): ComparedView[] {
    const reference = this.#reference;
    const answering = new Set(
      reference.record.events.flatMap(({ kind, task }) => (kind === "answer" ? [reference.getComponent(task)] : [])),
    );
    const all = [...views, ...[...answering].map((id) => this.#compare(createBatchAnswerView(id)))];
    if (all.length > 0) return all;
    return this.#lastBolts.flatMap((id) => this.#chooseLineViews(id, false, true));
  }

  /** Treats a file that varies between runs as a log or offset file, unless it is a terminal bolt's only output. */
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
      // Compare printed lines too. If a key is split across tasks, the merged state can still look correct.
      const lines =
        hasWindows && !held.some(isState) ? this.#chooseLineViews(id, false, true) : this.#listParallelLineViews(id);
      return [...held.map((view) => this.#compare(view)), ...lines];
    }
    const tuples = this.#chooseTupleViews(id);
    const areTuplesExact = tuples[0]?.kind === "tuples";
    // Skip printed totals that come from upstream, and those of windows, which may increase by coincidence.
    const totals = areTuplesExact && !hasWindows ? listPrintedTotalViews(reference, id, this.#variations) : [];
    const isLinePerTuple = printsEachTuple(reference, id, this.#variations);
    const phases = isLinePerTuple ? [true] : [false, true];
    const lines = phases.flatMap((isFinal) => this.#chooseLineViews(id, isFinal, areTuplesExact));
    // Compare the lines in parallel runs too, because they may depend on a variable that is set in only one worker.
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
   * Chooses the views that count a bolt's output. If the bolt's input tuples vary between runs, these views are marked
   * as unstable too, even if the fault-free runs happened to agree.
   */
  #chooseOutputViews(id: string, tuples: readonly ComparedView[]): ComparedView[] {
    const { instability = null, dependsOnOrder = false } = tuples.at(-1) ?? {};
    const views = this.#choose(listOutputViews(this.#reference, id));
    return instability === null ? views : views.map((view) => ({ ...view, instability, dependsOnOrder }));
  }

  /**
   * Picks a view that is equal in all fault-free runs. Failing that, picks one that varies only with order or timing.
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
