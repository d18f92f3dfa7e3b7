/**
 * Judges a run with faults, as docs/check.md specifies it. Additional runs, requested through a callback, show whether
 * data was lost or counted twice, and the trace shows why.
 *
 * A smaller number need not be a loss. A bolt adds up the messages +10 and −3, and a fault makes the spout replay −3:
 *
 * | run       | input                            | sum | a run with the fault that has this sum |
 * |-----------|----------------------------------|-----|----------------------------------------|
 * | reference | each message once                | 7   | is exact                               |
 * | second    | the same replays, but no fault   | 4   | has counted the message twice          |
 * | third     | without the replayed messages    | 10  | has lost the message                   |
 *
 * Invariants:
 *
 * - The second and the third run have no fault. Each is made only when it is needed, and at most once for a verdict.
 * - After replays, a loss needs evidence: from the trace (`loss-causes.ts`), or from the values
 *   (`loss-or-duplicate.ts`). A difference without evidence counts as a duplicate or as inconclusive.
 * - Trident has no third run, since no run can leave a batch out.
 * - The duplicates of replays are reported only if the views have shown no other mistake.
 */

import type { Text } from "../../../platform/i18n/index.ts";
import { listUpstream } from "../graph.ts";
import {
  explainInstability,
  explainOutsideWriter,
  explainReplayedOrder,
  explainUnknownDifference,
} from "../reasons.ts";
import type { PropertyName } from "../report.ts";
import type { MessageRef, Scenario } from "../runner.ts";
import { findRestartedSpout, findShortenedBatch, hasLongerBatches, listReplayedBatches } from "./batches.ts";
import { acksBeforeItsWork, findEarlierLoss, mayHaveForgotten } from "./death-causes.ts";
import { type Baseline, type Diagnosis, type FaultEvidence, findWitnesses } from "./diagnosis.ts";
import { areEqual, compareEntries, countItems, isMissing, isRepeated } from "./entries.ts";
import { explainLostLines } from "./file-uses.ts";
import {
  blameIgnoredReplay,
  compareEmits,
  type DroppedTuple,
  findChangedReplay,
  findDroppedTuple,
  findIgnoredReplay,
  findMissingAnchor,
} from "./loss-causes.ts";
import { isDuplicate, lacksReplayedMessages, provesLoss } from "./loss-or-duplicate.ts";
import { differsOnlyInSummaries } from "./parallel-causes.ts";
import { hasDeliveredAll, hasFirstAttemptArrived, hasMoreEmits, hasOddReplays, listReplays } from "./replays.ts";
import type { RunSummary } from "./run-summary.ts";
import { describeDifference, describeDropped, describeRepeat, describeReplay, explainLostTuple } from "./sentences.ts";
import { getTrace } from "./trace.ts";
import { listFieldViews } from "./value-views.ts";
import { type ComparedView, readsTuples, type View, type ViewDifference } from "./view.ts";
import { hasTaskReports, listDifferences } from "./views.ts";
import { explainLostWrites, findInterruptedSaves, findInterruptedWrites, findLostTotals } from "./write-causes.ts";

export interface FaultVerdict {
  readonly diagnoses: Diagnosis[];
  /** The properties for which this run is inconclusive, with the reasons. */
  readonly doubts: { readonly property: PropertyName; readonly reason: Text }[];
  /** A mistake in the trace that did not affect the result. The same fault on another tuple may expose it. */
  suspicion: FaultEvidence | null;
}

export interface JudgeContext {
  /** The bolts already known to lose data when they crash. */
  readonly forgetful: ReadonlySet<string>;
  /** The components already known to produce duplicates when they crash. Default: none. */
  readonly repeating?: ReadonlySet<string>;
  run(scenario: Scenario): Promise<RunSummary>;
}

/** `run` must be complete. */
export function judgeFaultRun(baseline: Baseline, run: RunSummary, context: JudgeContext): Promise<FaultVerdict> {
  return new FaultJudge(baseline, run, context).judge();
}

/** Returns the scenario of `run` without its faults and without the messages that it replayed. */
export function toThirdScenario(reference: RunSummary, run: RunSummary): Scenario {
  return { ...run.scenario, faults: [], omissions: listReplays(reference, run) };
}

class FaultJudge {
  readonly #baseline: Baseline;
  readonly #run: RunSummary;
  readonly #context: JudgeContext;
  readonly #replays: readonly MessageRef[];
  readonly #replayedBatches: readonly number[];
  readonly #hasReplays: boolean;
  readonly #verdict: FaultVerdict = { diagnoses: [], doubts: [], suspicion: null };
  readonly #duplicates: ViewDifference[] = [];
  #secondRun: Promise<RunSummary> | null = null;
  #thirdRun: Promise<RunSummary> | null = null;

  constructor(baseline: Baseline, run: RunSummary, context: JudgeContext) {
    const { reference, isTransactional } = baseline;
    this.#baseline = baseline;
    this.#run = run;
    this.#context = context;
    this.#replays = isTransactional ? [] : listReplays(reference, run);
    this.#replayedBatches = listReplayedBatches(reference, run);
    this.#hasReplays = isTransactional
      ? this.#replayedBatches.length > 0 || hasMoreEmits(reference, run)
      : this.#replays.length > 0;
  }

  async judge(): Promise<FaultVerdict> {
    const { views } = this.#baseline;
    for (const view of views) {
      if (this.#verdict.diagnoses.length > 0) break;
      // Skip per-task reports. The single-task fault runs have already checked the complete report.
      if (hasTaskReports(view, this.#run)) continue;
      const differences = listDifferences(view, this.#run);
      if (differences.length === 0 || this.#isOthersDifference(view)) continue;
      // Ignore differences in per-task summary lines, which occur because each Trident task stores its last batch id.
      if (this.#run.hasBatches && differsOnlyInSummaries(view, this.#run)) continue;
      if (view.instability === null) await this.#judgeStable(view, differences);
      else await this.#judgeUnstable(view, differences);
    }
    if (this.#verdict.diagnoses.length === 0) {
      // Skip DRPC responses: a batch bolt needs no anchors, because batch coordination counts its tuples.
      const traced = views
        .filter(({ kind, instability }) => kind !== "answers" && instability !== "chance")
        .map(({ component }) => component);
      for (const component of new Set(traced)) this.#judgeTrace(component);
      this.#reportDuplicate();
    }
    return this.#verdict;
  }

  /**
   * Returns true if this view's difference is only a consequence of another view's. A DRPC response can differ because
   * the queried state differs, and a shared file because the fault hit another bolt that writes it.
   */
  #isOthersDifference(view: View): boolean {
    const { views } = this.#baseline;
    const { nodes, scenario } = this.#run;
    if (view.kind === "answers")
      return views.some((each) => each.kind !== "answers" && listDifferences(each, this.#run).length > 0);
    const isStruck = ({ component }: View) =>
      scenario.faults.some((fault) => listUpstream(nodes, component).includes(fault.component));
    return view.kind === "file" && !isStruck(view) && views.some((each) => each.name === view.name && isStruck(each));
  }

  async #judgeStable(view: ComparedView, differences: readonly ViewDifference[]): Promise<void> {
    const [first] = differences;
    // A retried DRPC call is a new request, so a difference cannot be a duplicate.
    if (view.kind === "answers" && first !== undefined && !this.#baseline.isTransactional)
      return this.#addLoss(this.#explainLoss(first), first);
    if (!this.#hasReplays) return this.#judgeWithoutReplays(view);
    const restarted = findRestartedSpout(this.#baseline.reference, this.#run);
    if (restarted !== undefined && first !== undefined && this.#run.killsOnlyAtRest)
      return this.#addRepeat(restarted, first);
    // An earlier run already blamed this spout, and its duplicates mask any other mistake in this run.
    if (restarted !== undefined && this.#context.repeating?.has(restarted) === true) return;
    if (differences.every(isRepeated)) return this.#addDuplicates(differences);
    if (this.#baseline.isTransactional) return this.#judgeBatches(view, differences);
    const second = view.read(await this.#runSecond());
    const unexplained = differences.filter((difference) => !isDuplicate(difference, second));
    const shown = unexplained.find(isMissing) ?? unexplained[0];
    if (shown === undefined) return this.#addDuplicates(differences);
    const dropped = this.#findDropped(view.component);
    const evidence =
      dropped?.message == null
        ? (this.#findMissingAnchor(view) ??
          findChangedReplay(this.#baseline, this.#run) ??
          this.#findInterruptedWrites(view))
        : dropped;
    if (evidence !== null) return this.#addLoss(evidence, shown);
    if (this.#listDead(view).some((id) => this.#context.forgetful.has(id))) return;
    const totals = findLostTotals(this.#baseline.reference, this.#run, await this.#runSecond(), view);
    if (totals !== null) return this.#addLoss(totals, shown);
    if (provesLoss(unexplained, differences, view.trend) || (await this.#lacksReplayedMessages(view, unexplained)))
      return this.#addLoss(this.#explainLoss(shown), shown);
    // The fault-free second run misses duplicates that arise when a kill erases a bolt's deduplication state, when a
    // replay gets a new id, or when a window emits a result again.
    const isRecognized = this.#listDead(view).length === 0 && !hasOddReplays(this.#baseline.reference, this.#run);
    if (!isRecognized || !areEqual(second, view.expected)) return this.#addDuplicates(differences);
    this.#doubt(explainUnknownDifference(describeDifference(shown)), "nothing-lost", "nothing-twice");
  }

  /**
   * Judges a Trident run. The second run commits the same batches twice. No run can omit a batch, so a smaller number
   * is treated as a loss.
   */
  async #judgeBatches(view: ComparedView, differences: readonly ViewDifference[]): Promise<void> {
    const isGreater = ({ expected, actual }: ViewDifference) =>
      expected === undefined || Number(actual) > Number(expected);
    const smaller = differences.filter((each) => !isGreater(each));
    if (smaller[0] === undefined) return this.#addDuplicates(differences);
    const shortened = findShortenedBatch(this.#baseline.reference, this.#run, view.component);
    if (shortened !== null) return this.#addLoss(shortened, smaller[0]);
    const second = view.read(await this.#runSecond());
    const unexplained = smaller.filter((difference) => !isDuplicate(difference, second));
    const shown = unexplained.find(isMissing) ?? unexplained[0];
    if (shown === undefined) return this.#addDuplicates(differences);
    if (this.#listDead(view).some((id) => this.#context.forgetful.has(id))) return;
    if (provesLoss(unexplained, differences, view.trend || 1)) return this.#addLoss(this.#explainLoss(shown), shown);
    this.#doubt(explainUnknownDifference(describeDifference(shown)), "nothing-lost", "nothing-twice");
  }

  /** Judges a run without replays against a fault-free run with the same pauses. A difference indicates a loss. */
  async #judgeWithoutReplays(view: ComparedView): Promise<void> {
    const all = listDifferences(view, this.#run, view.read(await this.#runSecond()));
    // Ticks and windows restart with their worker, so the number of periodic reports may differ.
    const differences = all.filter(
      (each) =>
        view.instability !== "time" ||
        each.item === undefined ||
        each.expected === undefined ||
        each.actual === undefined,
    );
    const isNewLine = (each: ViewDifference) =>
      (view.kind === "lines" || view.kind === "file") && each.expected === undefined;
    const losses = differences.filter((each) => !isRepeated(each) && !isNewLine(each));
    const shown = losses.find(isMissing) ?? losses[0] ?? differences.find(isRepeated);
    if (shown === undefined) return;
    const repeater = this.#listDead(view).find(
      (id) =>
        (losses.length === 0 && (id === view.component || compareEmits(this.#baseline, this.#run, id).length > 0)) ||
        this.#onlyRepeatsEmits(id),
    );
    if (repeater !== undefined) return this.#addRepeat(repeater, shown);
    if (losses.length === 0) return this.#addDuplicates(differences);
    // The extra emits may be replays that went unrecognized, because both their id and their values changed.
    if (hasMoreEmits(this.#baseline.reference, this.#run) && this.#findDropped(view.component) === null)
      return this.#doubt(explainUnknownDifference(describeDifference(shown)), "nothing-lost", "nothing-twice");
    const evidence = this.#explainLoss(shown);
    if (
      view.instability !== "time" ||
      (evidence.file ?? evidence.database) !== undefined ||
      acksBeforeItsWork(this.#baseline, evidence.component)
    )
      this.#addLoss(evidence, shown);
    else this.#doubtView(view, "nothing-lost", "nothing-twice");
  }

  /** Judges a view that varies even without faults. Runs are then comparable only if their order and timing match. */
  async #judgeUnstable(view: ComparedView, [first]: readonly ViewDifference[]): Promise<void> {
    const { placement, input, pauses } = this.#run.scenario;
    const dropped = this.#findDropped(view.component);
    if (dropped?.message != null) return this.#addDropped(dropped);
    if (first !== undefined && this.#isStateGone(view)) return this.#addLoss(this.#explainLoss(first), first);
    if (view.instability === "chance") return this.#doubtView(view, "nothing-lost", "nothing-twice");
    // With several tasks, the delivery order differs from run to run.
    if (first === undefined || Object.values(placement).some((tasks) => tasks.length > 1)) return;
    if (!this.#hasReplays) return this.#judgeWithoutReplays(view);
    if (this.#findMissingAnchor(view) !== null) this.#doubtView(view, "nothing-lost");
    const isSamePace = view.instability === "order" || (input === "unchanged" && pauses.length === 0);
    if (this.#baseline.isTransactional || !isSamePace || this.#hasSums(view)) return;
    const second = await this.#runSecond();
    const [duplicate] = listDifferences(view, second);
    if (duplicate !== undefined && this.#duplicates.length === 0) this.#addDuplicates([first]);
    else this.#doubt(explainReplayedOrder(view), "nothing-twice");
  }

  /** Returns true if a Trident state committed batches but is empty after a crash, which randomness cannot explain. */
  #isStateGone(view: View): boolean {
    const { written, died } = this.#run.get(view.component);
    const hasDied = this.#run.hasBatches && written.includes(view.name) && died.size > 0;
    return view.kind === "stored" && hasDied && this.#run.killsOnlyAtRest && view.read(this.#run).size === 0;
  }

  /**
   * Looks for dropped tuples in the trace. A spout is reported for one dropped tuple, because it would drop any other
   * too. A bolt only becomes a suspect, because the tuples that it drops may not affect the result.
   */
  #judgeTrace(last: string): void {
    if (this.#baseline.isTransactional || this.#verdict.diagnoses.length > 0) return;
    const dropped = this.#findDropped(last);
    const { faults } = this.#run.scenario;
    const [fault, ...others] = faults;
    const losesReplay = dropped?.cause === "no-message-id" && faults.every(({ kind }) => kind === "loss");
    if ((others.length > 0 && !losesReplay) || dropped?.isRepeated === true) return;
    if (dropped?.cause === "no-message-id" || dropped?.cause === "no-replay") {
      this.#addDropped(dropped);
      return;
    }
    // Skip kills, after which the trace cannot distinguish equal tuples and may miss a replay.
    const ignored = fault?.kind === "loss" ? findIgnoredReplay(this.#baseline.reference, this.#run, last) : null;
    this.#verdict.suspicion ??= dropped ?? findMissingAnchor(this.#run, last) ?? ignored;
  }

  #explainLoss(difference: ViewDifference): FaultEvidence {
    const { reference, isTransactional } = this.#baseline;
    const { view } = difference;
    const run = this.#run;
    const dead = this.#listDead(view).filter(
      (id) => id === view.component || mayHaveForgotten(this.#baseline, run, id),
    );
    const listWitnesses = (component: string) => () => findWitnesses(getTrace(run), component, difference);
    const dropped = this.#findDropped(view.component);
    const traced = dropped?.message != null || !run.killsOnlyAtRest ? dropped : null;
    const ignored = isTransactional ? null : findIgnoredReplay(reference, run, view.component);
    const deferring =
      run.killsOnlyAtRest || isTransactional ? undefined : dead.find((id) => acksBeforeItsWork(this.#baseline, id));
    if (traced !== null && (traced.message !== null || dead.length === 0)) return traced;
    const lines = explainLostLines(reference, run, view) ?? explainLostWrites(reference, run, view);
    if (lines !== null) return { ...lines, listWitnesses: listWitnesses(view.component) };
    if (deferring !== undefined && !this.#context.forgetful.has(deferring))
      return { cause: "early-ack", component: deferring, listWitnesses: listWitnesses(deferring) };
    if (ignored !== null) return ignored;
    const component = dead.find((id) => this.#context.forgetful.has(id)) ?? (dead.length === 1 ? dead[0] : undefined);
    if (component === undefined) {
      const unknown = {
        cause: "unknown",
        component: view.component,
        listWitnesses: listWitnesses(view.component),
      } as const;
      if (isTransactional && dead.length === 0 && this.#hasReplays) return { ...unknown, cause: "replay-ignored" };
      return traced ?? (dead.length > 0 || isTransactional ? null : blameIgnoredReplay(run, view.component)) ?? unknown;
    }
    const evidence = { component, listWitnesses: listWitnesses(component) };
    const node = run.nodes.find(({ id }) => id === component);
    if (node?.kind === "spout" && !isTransactional)
      return hasDeliveredAll(reference, run, component)
        ? { ...evidence, cause: "unknown", component: view.component }
        : { ...evidence, cause: "no-replay" };
    const isInMemory = reference.get(component).snapshots.at(-1)?.windowState === view.name;
    if (node?.isWindowed === true && this.#hasReplays && !isInMemory) return { ...evidence, cause: "late-replay" };
    // A crash of one stateful bolt rolls back all of them, so the unsaved changes may belong to an upstream bolt.
    const saving = reference.get(component).written.length > 0 ? listUpstream(run.nodes, component) : [];
    const changing = saving.find((id) => reference.hasChangedValue(id));
    const earlier = this.#context.forgetful.has(component)
      ? null
      : findEarlierLoss(this.#baseline, run, component, difference);
    if (changing === undefined) return earlier ?? { ...evidence, cause: "state-in-memory" };
    return { cause: "state-not-put", component: changing, listWitnesses: listWitnesses(changing) };
  }

  /** Reports the most informative duplicate. A duplicate tuple that a bolt ignores is not a mistake. */
  #reportDuplicate(): void {
    const run = this.#run;
    const counted = this.#duplicates.filter(({ view }) => {
      const outputs = this.#baseline.views.filter(
        (each) =>
          each.component === view.component &&
          (each.kind === "output" || (each.kind === "lines" && each.instability === null)),
      );
      return (
        view.kind !== "tuples" ||
        outputs.length === 0 ||
        this.#duplicates.some((each) => each.view.kind === "output" && outputs.includes(each.view))
      );
    });
    const isOutside = ({ view }: ViewDifference) =>
      (readsTuples(view) || view.kind === "output") &&
      (run.record.mayWriteUnseen === true || run.get(view.component).written.length > 0);
    const inside = counted.filter((each) => !isOutside(each));
    const shown = inside.find((each) => !isMissing(each)) ?? inside[0];
    if (shown === undefined) {
      for (const { view } of counted.slice(0, 1)) this.#doubt(explainOutsideWriter(view.component), "nothing-twice");
      return;
    }
    // If a deduplicating filter lost its state, blame the filter and not the downstream state that counts its output.
    const repeater = this.#listDead(shown.view).findLast(
      (id) =>
        id !== shown.view.component &&
        run.hasBatches &&
        (this.#context.repeating?.has(id) || hasLongerBatches(this.#baseline.reference, run, id)),
    );
    if (repeater !== undefined) {
      this.#addRepeat(repeater, shown);
      return;
    }
    const component = this.#findCounter(shown.view);
    const listWitnesses = () => findWitnesses(getTrace(run), shown.view.component, shown);
    const sentence = describeReplay(component, describeDifference(shown), this.#baseline.isTransactional);
    this.#verdict.diagnoses.push({
      property: "nothing-twice",
      cause: "replay-counted",
      component,
      listWitnesses,
      sentence,
      run,
    });
  }

  /** Returns the bolt that counted twice, rather than a downstream bolt that only receives its totals. */
  #findCounter(view: View): string {
    const { reference } = this.#baseline;
    if (view.kind === "tuples" || view.kind === "output") return view.component;
    const upstream = listUpstream(this.#run.nodes, view.component);
    const isWrong = (each: View) => !areEqual(each.read(reference), each.read(this.#run));
    const first = upstream.findLast((id) => listFieldViews(reference, id).some(isWrong));
    return first ?? (readsTuples(view) ? upstream[1] : undefined) ?? view.component;
  }

  async #lacksReplayedMessages(view: ComparedView, unexplained: readonly ViewDifference[]): Promise<boolean> {
    this.#thirdRun ??= this.#context.run(toThirdScenario(this.#baseline.reference, this.#run));
    return lacksReplayedMessages(unexplained, {
      faultRun: view.read(this.#run),
      secondRun: view.read(await this.#runSecond()),
      thirdRun: view.read(await this.#thirdRun),
      messages: new Set(this.#replays).size,
      hasPartlyArrived: hasFirstAttemptArrived(this.#run, view.component),
    });
  }

  #runSecond(): Promise<RunSummary> {
    const faults = this.#baseline.coordinators.flatMap((component) =>
      this.#replayedBatches.map((txid) => ({ kind: "commit-failure", component, taskIndex: 0, txid }) as const),
    );
    this.#secondRun ??= this.#context.run({ ...this.#run.scenario, faults, replays: this.#replays });
    return this.#secondRun;
  }

  #findDropped(last: string): DroppedTuple | null {
    const { reference, isTransactional } = this.#baseline;
    const dropped = isTransactional ? null : findDroppedTuple(reference, this.#run, last);
    // A replay with a new id and new values cannot be told from a new message.
    const hasMoreMessages = getTrace(this.#run).messages.length > getTrace(reference).messages.length;
    return dropped?.cause === "no-replay" && hasMoreMessages && this.#run.get(dropped.component).died.size === 0
      ? null
      : dropped;
  }

  #findMissingAnchor({ component }: View): FaultEvidence | null {
    return this.#baseline.isTransactional ? null : findMissingAnchor(this.#run, component);
  }

  /** Looks for a crash between two writes, unless the bolt is known to lose state, which already explains the loss. */
  #findInterruptedWrites(view: ComparedView): FaultEvidence | null {
    if (this.#context.forgetful.has(view.component)) return null;
    const { reference } = this.#baseline;
    return (
      findInterruptedWrites(reference, this.#run, view) ?? findInterruptedSaves(reference, this.#run, view.component)
    );
  }

  /** Returns the crashed components at or upstream of the view's component, nearest first. */
  #listDead(view: View): string[] {
    return listUpstream(this.#run.nodes, view.component).filter((id) => this.#run.get(id).died.size > 0);
  }

  /** Returns true if the bolt emitted the same tuples as in the reference run, but some of them twice. */
  #onlyRepeatsEmits(component: string): boolean {
    const count = (run: RunSummary) => countItems(run.get(component).emitted);
    const differences = compareEntries(count(this.#baseline.reference), count(this.#run));
    return differences.length > 0 && differences.every(isRepeated) && !getTrace(this.#run).deferring.has(component);
  }

  #addLoss(evidence: FaultEvidence, difference: ViewDifference): void {
    this.#addDiagnosis("nothing-lost", evidence, explainLostTuple(evidence, describeDifference(difference)));
  }

  #addDropped(dropped: DroppedTuple): void {
    this.#addDiagnosis("nothing-lost", dropped, explainLostTuple(dropped, describeDropped(dropped.tuple)));
  }

  #addRepeat(component: string, difference: ViewDifference): void {
    const listWitnesses = () => findWitnesses(getTrace(this.#run), component, difference);
    const sentence = describeRepeat(component, describeDifference(difference));
    this.#addDiagnosis("nothing-twice", { cause: "state-in-memory", component, listWitnesses }, sentence);
  }

  #addDiagnosis(
    property: PropertyName,
    { cause, component, listWitnesses, file, database, emit, site }: FaultEvidence,
    sentence: Text,
  ): void {
    this.#verdict.diagnoses.push({
      property,
      cause,
      component,
      listWitnesses,
      file,
      database,
      emit,
      site,
      sentence,
      run: this.#run,
    });
  }

  #addDuplicates(differences: readonly ViewDifference[]): void {
    for (const difference of differences) this.#duplicates.push(difference);
  }

  /** Returns true if this view depends on timing, and the component has a `sums` view to judge in its place. */
  #hasSums({ component, instability }: ComparedView): boolean {
    return (
      instability === "time" &&
      this.#baseline.views.some((view) => view.kind === "sums" && view.component === component)
    );
  }

  #doubtView(view: ComparedView, ...properties: PropertyName[]): void {
    if (!this.#hasSums(view)) this.#doubt(explainInstability(view), ...properties);
  }

  #doubt(reason: Text, ...properties: PropertyName[]): void {
    for (const property of properties) this.#verdict.doubts.push({ property, reason });
  }
}
