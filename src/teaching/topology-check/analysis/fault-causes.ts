/**
 * Judges a run with faults. The outcome shows that something is lost or counts twice, and the trace shows why. A number that differs is no
 * proof of a loss, since a replay lowers an average, too: then the trace must show a tuple or a memory that is gone. This code is pure.
 */
import { listSpouts, listUpstream } from "../graph.ts";
import { type Baseline, type Diagnosis, findWitnesses } from "./diagnosis.ts";
import { compareEntries, countTuples, formatValue, isLower } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { describeDifference, describeDropped, describeLoss, describeReplay } from "./sentences.ts";
import { listFieldViews } from "./task-views.ts";
import { type Emit, type Execution, getTrace, listPath, type Trace } from "./trace.ts";
import type { View } from "./view.ts";
import { type ComparedView, listDifferences, type ViewDifference } from "./views.ts";

export interface FaultVerdict {
  readonly diagnosis: Diagnosis | null;
  /** A view that differs, but also differs between runs without faults. */
  readonly unstable: ComparedView | null;
  /** A last bolt that gets a tuple twice and writes outside, where the check cannot see whether it counts twice. */
  readonly outsideWriter: string | null;
}

type Evidence = Pick<Diagnosis, "cause" | "component" | "listWitnesses">;

/** `mayWriteUnseen`: the code reaches outside, and the runner does not see each write. */
export function judgeFaultRun(baseline: Baseline, run: RunSummary, mayWriteUnseen: boolean): FaultVerdict {
  const all = listDifferences(baseline.views, run);
  const unstable = all.find(({ view }) => view.instability !== null)?.view ?? null;
  const differences = all.filter(({ view }) => view.instability === null);
  const verdict = { diagnosis: null, unstable, outsideWriter: null };
  if (all.length === 0) return verdict;
  const analysis = new FaultAnalysis(baseline, run);
  const loss = analysis.findLoss(differences, unstable);
  if (loss !== null || !analysis.hasReplays) return { ...verdict, diagnosis: loss };
  const surplus = differences.filter(({ view }) => {
    if (view.kind !== "tuples") return true;
    // A bolt that gets a tuple again and leaves it out has not counted it.
    const output = baseline.views.find(({ kind, component }) => kind === "output" && component === view.component);
    return output === undefined || differences.some((each) => each.view === output);
  });
  const isOutside = ({ view }: ViewDifference) =>
    (view.kind === "tuples" || view.kind === "output") &&
    (mayWriteUnseen || run.get(view.component).written.length > 0);
  const inside = surplus.filter((each) => !isOutside(each));
  const shown = inside.find((each) => !isLower(each)) ?? inside[0];
  if (shown === undefined) return { ...verdict, outsideWriter: surplus[0]?.view.component ?? null };
  return { ...verdict, diagnosis: analysis.describeReplay(shown) };
}

class FaultAnalysis {
  /** True: a spout has emitted a tuple more often than in the reference. */
  readonly hasReplays: boolean;
  readonly #baseline: Baseline;
  readonly #run: RunSummary;
  readonly #hasMoreEmits: boolean;
  readonly #replayed = new Set<string>();

  constructor(baseline: Baseline, run: RunSummary) {
    this.#baseline = baseline;
    this.#run = run;
    for (const spout of listSpouts(run.nodes)) {
      const expected = countTuples(baseline.reference.get(spout).emitted);
      for (const [key, count] of countTuples(run.get(spout).emitted))
        if (Number(count) > Number(expected.get(key) ?? 1)) this.#replayed.add(`${spout} ${key}`);
    }
    // A replay may differ from the first tuple: it may have a new time, or the number of its attempt in Trident.
    const countEmits = (each: RunSummary, spout: string) => each.get(spout).emitted.length;
    this.#hasMoreEmits = listSpouts(run.nodes).some(
      (spout) => countEmits(run, spout) > countEmits(baseline.reference, spout),
    );
    this.hasReplays = this.#hasMoreEmits || this.#replayed.size > 0;
  }

  get #trace(): Trace {
    return getTrace(this.#run);
  }

  findLoss(differences: readonly ViewDifference[], unstable: ComparedView | null): Diagnosis | null {
    const suspects = differences
      .filter((each) => !this.hasReplays || !each.view.onlyGrows || isLower(each))
      .sort((a, b) => Number(isLower(b)) - Number(isLower(a)));
    for (const [view, [difference]] of Map.groupBy(suspects, (each) => each.view)) {
      if (difference === undefined) continue;
      const isCertain = !this.hasReplays || view.onlyGrows;
      const evidence =
        this.#findDroppedTuple(view.component) ??
        this.#findIgnoredReplay(difference) ??
        this.#findLostMemory(difference, isCertain);
      if (evidence === null && !isCertain) continue;
      const unknown = {
        cause: "unknown",
        component: view.component,
        listWitnesses: () => findWitnesses(this.#trace, difference),
      } as const;
      const { cause, component } = evidence ?? unknown;
      return this.#diagnose(
        "nothing-lost",
        evidence ?? unknown,
        describeLoss(cause, component, describeDifference(difference)),
      );
    }
    // Without an outcome to compare, a spout's tuple that is gone is still a loss.
    const dropped = unstable === null ? null : this.#findDroppedTuple(unstable.component, true);
    const [witness] = dropped?.listWitnesses() ?? [];
    if (dropped === null || witness === undefined) return null;
    // A replay with a new id and new values cannot be told from a new tuple.
    if (dropped.cause === "no-replay" && this.#hasMoreEmits) return null;
    return this.#diagnose(
      "nothing-lost",
      dropped,
      describeLoss(dropped.cause, dropped.component, describeDropped(witness)),
    );
  }

  describeReplay(difference: ViewDifference): Diagnosis {
    const { view } = difference;
    const { nodes } = this.#run;
    // A bolt that only takes over the totals of an earlier one has no part in the mistake.
    const upstream = listUpstream(nodes, view.component);
    const isWrong = (each: View) =>
      compareEntries(each.read(this.#baseline.reference), each.read(this.#run)).length > 0;
    const first = upstream.findLast((id) => listFieldViews(this.#baseline.reference, id).some(isWrong));
    const sender = view.kind === "totals" || view.kind === "latest" ? upstream[1] : undefined;
    const component =
      view.kind === "tuples" || view.kind === "output" ? view.component : (first ?? sender ?? view.component);
    const evidence = {
      cause: "replay-counted",
      component,
      listWitnesses: () => findWitnesses(this.#trace, difference),
    } as const;
    return this.#diagnose("nothing-twice", evidence, describeReplay(component, describeDifference(difference)));
  }

  #diagnose(property: Diagnosis["property"], evidence: Evidence, sentence: Diagnosis["sentence"]): Diagnosis {
    return { property, ...evidence, sentence, run: this.#run };
  }

  /** Looks for a tuple on the way to `last` that was not processed, and whose message the spout has not emitted again. */
  #findDroppedTuple(last: string, needsRoot = false): Evidence | null {
    if (this.#baseline.isTransactional) return null;
    const { emits, executions } = this.#trace;
    const upstream = listUpstream(this.#run.nodes, last);
    const unreached = emits.filter(({ unreached }) => upstream.some((id) => unreached.includes(id)));
    const unfinished = executions.filter(
      ({ component, diedAt, hasReturned, isSettled }) =>
        upstream.includes(component) && diedAt !== null && !(hasReturned && isSettled),
    );
    const spouts = listSpouts(this.#run.nodes);
    const lastEmits = new Map(
      emits.filter(({ component }) => spouts.includes(component)).map((emit) => [toMessageKey(emit), emit.at]),
    );
    for (const victim of [...unreached, ...unfinished]) {
      const emit = "parents" in victim ? victim : victim.emit;
      // A bolt need not ack a tuple that has no tree.
      if (emit === null || ("emit" in victim && victim.hasReturned && !victim.event.isTracked)) continue;
      const path = listPath(emit);
      const [root = emit] = path;
      const isFromSpout = spouts.includes(root.component);
      const isReplayed =
        (lastEmits.get(toMessageKey(root)) ?? 0) > root.at ||
        (root.event.messageId !== null && this.#replayed.has(`${root.component} ${formatValue(root.event.values)}`));
      const found = isReplayed || (needsRoot && !isFromSpout) ? null : this.#explainDrop(victim, path, isFromSpout);
      if (found !== null) return { ...found, listWitnesses: () => [victim] };
    }
    return null;
  }

  /** Finds the first place on the path at which the tuple left its tree. */
  #explainDrop(
    victim: Emit | Execution,
    path: readonly Emit[],
    isFromSpout: boolean,
  ): Omit<Evidence, "listWitnesses"> | null {
    for (const [depth, emit] of path.entries()) {
      const { component, event, parents, at } = emit;
      if (depth === 0 && isFromSpout) {
        const isTracked =
          this.#trace.executions.find((each) => each.emit?.component === component)?.event.isTracked ?? true;
        if (event.messageId === null || !isTracked) return { cause: "no-message-id", component };
      } else if (parents.some(({ ackedAt }) => ackedAt !== null && ackedAt < at))
        return { cause: "early-ack", component };
      else if (event.anchors.length === 0) return { cause: "unanchored-emit", component };
    }
    if ("emit" in victim && victim.ackedAt !== null) return { cause: "early-ack", component: victim.component };
    const [root] = path;
    return root === undefined || root.response?.isAck === true
      ? null
      : { cause: "no-replay", component: root.component };
  }

  /** A bolt that removes duplicates may take a replay for one. */
  #findIgnoredReplay({ view, key }: ViewDifference): Evidence | null {
    if (view.kind !== "tuples") return null;
    const { emits, executions } = this.#trace;
    const lost = emits.findLast(
      ({ unreached, event }) => unreached.includes(view.component) && formatValue(event.values) === key,
    );
    const [input] = lost?.parents ?? [];
    if (lost === undefined || input === undefined) return null;
    const text = formatValue(input.event.values);
    const again = executions.find(
      ({ at, component, event }) => at > lost.at && component === lost.component && formatValue(event.values) === text,
    );
    return again === undefined
      ? null
      : { cause: "replay-ignored", component: lost.component, listWitnesses: () => [lost, again] };
  }

  /** `isCertain`: something is lost for sure, so a bolt that died may have held it. */
  #findLostMemory(difference: ViewDifference, isCertain: boolean): Evidence | null {
    const { view } = difference;
    const hasDied = (id: string) => this.#run.get(id).died.size > 0;
    const upstream = listUpstream(this.#run.nodes, view.component).filter(hasDied);
    const keeper = this.#listKeepers(view.component).find(
      (id) => hasDied(id) && this.#baseline.reference.get(id).written.length === 0,
    );
    const deferring = upstream.find(
      (id) => this.#trace.deferring.has(id) && this.#baseline.reference.get(id).written.length === 0,
    );
    // A total comes from some bolt's memory. A missing tuple or line is no sign of one.
    const others =
      view.kind === "tuples" || view.kind === "output" ? [] : upstream.filter((id) => id !== view.component);
    const component = keeper ?? (isCertain ? (deferring ?? others[0]) : undefined);
    if (component === undefined) return this.#findUnreadInput(view.component);
    const isEarly = keeper === undefined && deferring !== undefined;
    const listWitnesses = () => findWitnesses(this.#trace, { key: difference.key, view: { ...view, component } });
    return { cause: isEarly ? "early-ack" : "state-in-memory", component, listWitnesses };
  }

  /** A spout that died may never emit the rest of its input. */
  #findUnreadInput(last: string): Evidence | null {
    const upstream = listUpstream(this.#run.nodes, last);
    const component = listSpouts(this.#run.nodes).find((id) => {
      const countDistinct = (run: RunSummary) => countTuples(run.get(id).emitted).size;
      return upstream.includes(id) && countDistinct(this.#run) < countDistinct(this.#baseline.reference);
    });
    return component === undefined || this.#baseline.isTransactional
      ? null
      : { cause: "no-replay", component, listWitnesses: () => [] };
  }

  /** Returns the bolts on the way to `last` that publish values, or keep or print totals, the nearest first. */
  #listKeepers(last: string): string[] {
    const { reference, views } = this.#baseline;
    return listUpstream(this.#run.nodes, last).filter(
      (id) =>
        views.some(({ kind, component }) => (kind === "published" || kind === "printed") && component === id) ||
        listFieldViews(reference, id).length > 0,
    );
  }
}

function toMessageKey({ component, event }: Emit): string {
  return `${component} ${event.messageId ?? formatValue(event.values)}`;
}
