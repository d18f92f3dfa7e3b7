/** The course of a check, on any runner: the reference, the runs that show what may differ, the parallel runs, and those with faults. */
import type { Clock } from "../../runtime/index.ts";
import { findMissingAcks, findUntracked } from "./analysis/ack-causes.ts";
import type { Baseline, Diagnosis } from "./analysis/diagnosis.ts";
import { judgeFaultRun } from "./analysis/fault-causes.ts";
import { findParallelMistake, findReadTwice } from "./analysis/parallel-causes.ts";
import { RunSummary } from "./analysis/run-summary.ts";
import { chooseViews, type Instability, listDifferences, omitBookkeeping } from "./analysis/views.ts";
import { Findings } from "./findings.ts";
import { listLastBolts, listSpouts, listUserComponents } from "./graph.ts";
import * as texts from "./reasons.ts";
import type { CheckReport, Guarantee } from "./report.ts";
import { type ComponentNode, type Runner, referenceSeed, type Scenario } from "./runner.ts";
import { createSeededScenario, firstFaultSeed, listChosenScenarios, placeTasks } from "./scenarios.ts";
import { removeFaults, shrinkInput } from "./shrink.ts";

/** What a check tries. */
export interface CheckOptions {
  /** The guarantee that decides the report's `verdict`. Default: `at-least-once`. */
  readonly expect?: Guarantee | undefined;
  /** The number of runs with faults. Default: 200 on the simulator and 8 on real processes, or fewer if the topology is slow. */
  readonly seeds?: number | undefined;
  /** The `seed` of a finding. Then its run is the only one with faults. Default: none. */
  readonly seed?: number | undefined;
  /** Each spout is stopped after this many tuples. Default: 500, or fewer if the topology is slow and no seeds are given. */
  readonly tuples?: number | undefined;
}

export interface CheckProgress {
  readonly stage: "reference" | "parallel" | "faults";
  /** The runs with faults that are done, and how many are planned. */
  readonly done: number;
  readonly total: number;
}

export interface CheckContext {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Called before each run. */
  onProgress(progress: CheckProgress): void;
}

const defaultTuples = 500;
const tuplesMin = 20;
/** Without `seeds`, no run with faults begins after `durationMs`, once `seedsMin` are done. A run should take `runMs`. */
const budgets = {
  simulated: { seeds: 200, seedsMin: 10, durationMs: 20_000, runMs: 800 },
  real: { seeds: 8, seedsMin: 3, durationMs: 140_000, runMs: 8000 },
} as const;

/** Rejects with the user's own error if the topology fails without a fault, and with the signal's reason. */
export function runCheck(runner: Runner, options: CheckOptions, context: CheckContext): Promise<CheckReport> {
  return new Check(runner, options, context).run();
}

class Check {
  readonly #runner: Runner;
  readonly #options: CheckOptions;
  readonly #context: CheckContext;
  readonly #nodes: readonly ComponentNode[];
  readonly #findings = new Findings();
  readonly #startedMs: number;
  /** The components that are right with their own number of tasks. */
  readonly #parallel = new Set<string>();
  #progress: CheckProgress = { stage: "reference", done: 0, total: 0 };
  #baseline!: Baseline;
  #runs = 0;

  constructor(runner: Runner, options: CheckOptions, context: CheckContext) {
    this.#runner = runner;
    this.#options = options;
    this.#context = context;
    this.#nodes = listUserComponents(runner.topology);
    this.#startedMs = context.clock.monotonicMs();
  }

  async run(): Promise<CheckReport> {
    const { engine, topology } = this.#runner;
    const reference = await this.#runReference();
    if (await this.#judgeReference(reference)) {
      this.#progress = { ...this.#progress, stage: "parallel" };
      if (await this.#tryParallel()) await this.#tryFaults();
      else this.#findings.doubt(texts.reasons.workersDiffer, "nothing-lost", "nothing-twice");
    }
    const verdicts = this.#findings.judge(this.#options.expect ?? "at-least-once");
    return {
      topology: topology.name,
      engine,
      ...verdicts,
      outcome: reference.toOutcome(),
      notes: this.#listNotes(reference),
      tuples: reference.scenario.tuplesMax,
      runs: this.#runs,
    };
  }

  /** Says what the check has left out. */
  #listNotes(reference: RunSummary): CheckReport["notes"] {
    const { outside, isTransactional } = this.#runner.topology;
    const views = this.#baseline?.views;
    const partial = views?.filter(({ isPartial, instability }) => isPartial === true && instability === null) ?? [];
    const comparesPrints = (id: string) =>
      views?.some(({ component, kind }) => component === id && !["tuples", "latest"].includes(kind));
    const printing = listLastBolts(this.#nodes).filter(
      ({ id }) => reference.get(id).printed.length > 0 && comparesPrints(id) === false,
    );
    const limited = isTransactional ? [] : reference.record.limitedSpouts;
    return [
      ...printing.map(({ id }) => texts.noteUncomparedPrints(id)),
      ...partial.map(({ component }) => texts.notePartialView(component)),
      ...(outside.length > 0 ? [texts.noteOutside(outside)] : []),
      ...limited.map((spout) => texts.noteLimit(spout, reference.scenario.tuplesMax)),
    ];
  }

  /** With the default options, a slow topology gets fewer tuples from a spout that is stopped anyway. */
  async #runReference(): Promise<RunSummary> {
    const { tuples, seeds, seed } = this.#options;
    const placement = placeTasks(this.#runner.topology, () => 1);
    const scenario: Scenario = {
      seed: referenceSeed,
      placement,
      input: "unchanged",
      tuplesMax: tuples ?? defaultTuples,
      faults: [],
    };
    const reference = await this.#run(scenario);
    const share = this.#budget.runMs / (this.#context.clock.monotonicMs() - this.#startedMs);
    const isFixed = (tuples ?? seeds ?? seed) !== undefined || reference.record.limitedSpouts.length === 0;
    if (isFixed || share > 0.5 || this.#runner.topology.isTransactional) return reference;
    return this.#run({ ...scenario, tuplesMax: Math.max(tuplesMin, Math.floor(defaultTuples * share)) });
  }

  get #budget() {
    return budgets[this.#runner.engine === "simulator" ? "simulated" : "real"];
  }

  /** False: there is nothing to compare further runs with. */
  async #judgeReference(reference: RunSummary): Promise<boolean> {
    const { isTransactional } = this.#runner.topology;
    const { ending, limitedSpouts } = reference.record;
    const findings = this.#findings;
    findings.countRun("acked-or-failed");
    if (!isTransactional)
      for (const each of [...findUntracked(reference), ...findMissingAcks(reference)])
        findings.add(each, referenceSeed);
    const isEmpty = this.#nodes.every(
      ({ id }) => reference.get(id).executed.length + reference.get(id).written.length === 0,
    );
    if (isEmpty || ending === "unfinished") {
      const isEndless = isTransactional && limitedSpouts.length > 0;
      const unfinished = isEndless
        ? texts.explainEndlessBatches(reference.scenario.tuplesMax)
        : texts.reasons.unfinished;
      findings.doubt(
        isEmpty ? texts.reasons.noTuples : unfinished,
        "same-in-parallel",
        "acked-or-failed",
        "nothing-lost",
        "nothing-twice",
      );
      return false;
    }
    const others = new Map<Instability, RunSummary>();
    for (const [instability, input] of [
      ["chance", "unchanged"],
      ["order", "reversed"],
      ["time", "slow"],
    ] as const)
      others.set(instability, await this.#run({ ...reference.scenario, seed: others.size + 1, input }));
    const views = chooseViews(reference, others, isTransactional);
    this.#baseline = { reference, views, isTransactional };
    if (views.length === 0)
      findings.doubt(texts.reasons.noOutcome, "same-in-parallel", "nothing-lost", "nothing-twice");
    return true;
  }

  /** Changes one thing at a time, so that each mistake gets its own name. False: the topology is wrong with several workers. */
  async #tryParallel(): Promise<boolean> {
    const { reference } = this.#baseline;
    const spouts = listSpouts(this.#nodes);
    const several = this.#nodes.filter(({ tasks }) => tasks > 1).map(({ id }) => id);
    const [severalSpouts, severalBolts] = [
      several.filter((id) => spouts.includes(id)),
      several.filter((id) => !spouts.includes(id)),
    ];
    const run = (seed: number, ids: readonly string[], workers: number): Promise<RunSummary> => {
      const position = (id: string) =>
        Math.max(
          0,
          this.#nodes.findIndex((node) => node.id === id),
        );
      const count = ({ id, tasks }: ComponentNode) => (ids.includes(id) ? tasks : 1);
      const placement = placeTasks(this.#runner.topology, count, ({ id }, index) => (position(id) + index) % workers);
      return this.#run({ ...reference.scenario, seed, placement });
    };
    if (severalSpouts.length > 0) this.#judgeSpouts(await run(4, severalSpouts, 1), severalSpouts);
    if (severalBolts.length > 0 && (await this.#judgeParallel(await run(5, severalBolts, 1))))
      for (const id of severalBolts) this.#parallel.add(id);
    const workers = this.#runner.engine === "simulator" ? 3 : 2;
    if (await this.#judgeParallel(await run(6, [...this.#parallel], workers))) return true;
    if (this.#parallel.size === 0) return false;
    this.#parallel.clear();
    return this.#judgeParallel(await run(7, [], workers));
  }

  #judgeSpouts(run: RunSummary, spouts: readonly string[]): void {
    this.#omitBookkeeping(run);
    const { reference, views, isTransactional } = this.#baseline;
    this.#findings.countRun("same-in-parallel");
    const found = isTransactional ? [] : findReadTwice(this.#baseline, run);
    for (const each of found) this.#findings.add(each, run.scenario.seed);
    const differs = listDifferences(views, run).length > 0;
    for (const id of spouts) {
      // Each task of a limited spout emits up to the limit.
      if (reference.record.limitedSpouts.includes(id)) continue;
      if (!differs) this.#parallel.add(id);
      else this.#findings.doubt(texts.explainOtherInput(id), "same-in-parallel");
    }
  }

  /** False: the run shows a mistake. */
  async #judgeParallel(run: RunSummary): Promise<boolean> {
    const findings = this.#findings;
    findings.countRun("same-in-parallel", "acked-or-failed");
    this.#omitBookkeeping(run);
    const unstable = listDifferences(this.#baseline.views, run).find(({ view }) => view.instability !== null);
    if (unstable !== undefined) findings.doubt(texts.explainInstability(unstable.view), "same-in-parallel");
    if (run.record.ending === "unfinished") findings.doubt(texts.reasons.unfinished, "same-in-parallel");
    const found = this.#diagnose(this.#baseline, run);
    for (const each of found) await this.#add(each);
    return found.length === 0;
  }

  #omitBookkeeping(parallel: RunSummary): void {
    const all = this.#baseline.views;
    const views = omitBookkeeping(all, parallel);
    this.#baseline = { ...this.#baseline, views };
    if (all.some(({ component }) => !views.some((view) => view.component === component)))
      this.#findings.doubt(texts.reasons.noOutcome, "same-in-parallel", "nothing-lost", "nothing-twice");
  }

  async #tryFaults(): Promise<void> {
    const { seeds, seed } = this.#options;
    const { topology } = this.#runner;
    const { reference } = this.#baseline;
    const budget = this.#budget;
    const chosen = listChosenScenarios(topology, reference);
    const count = ({ id, tasks }: ComponentNode) => (this.#parallel.has(id) ? tasks : 1);
    const total = seed === undefined ? (seeds ?? budget.seeds) : Number(seed >= firstFaultSeed);
    if (total === 0) this.#findings.doubt(texts.reasons.notTried, "nothing-lost", "nothing-twice");
    const unfinished: RunSummary[] = [];
    for (let done = 0; done < total; done++) {
      const isLate = this.#context.clock.monotonicMs() - this.#startedMs > budget.durationMs;
      if (seeds === undefined && isLate && done >= budget.seedsMin) break;
      this.#progress = { stage: "faults", done, total };
      const next = seed ?? firstFaultSeed + done;
      const run = await this.#run(
        chosen[next - firstFaultSeed] ?? createSeededScenario(topology, reference, count, next),
      );
      if (!run.hasFault) await this.#judgeParallel(run);
      else if (run.record.ending === "complete") await this.#judgeFaults(run);
      else {
        unfinished.push(run);
        this.#findings.countRun("acked-or-failed");
        for (const each of this.#diagnose(this.#baseline, run)) await this.#add(each);
      }
    }
    const [first] = unfinished;
    if (first === undefined) return;
    const error = first.record.events.findLast((event) => event.kind === "error");
    const reason = texts.explainUnfinishedRuns(unfinished.length, first.scenario.seed, error?.text);
    this.#findings.doubt(reason, "nothing-lost", "nothing-twice");
  }

  async #judgeFaults(run: RunSummary): Promise<void> {
    const findings = this.#findings;
    const { diagnosis, unstable, outsideWriter } = judgeFaultRun(this.#baseline, run, this.#mayWriteUnseen);
    findings.countRun("acked-or-failed", "nothing-lost", "nothing-twice");
    if (unstable !== null) findings.doubt(texts.explainInstability(unstable), "nothing-lost", "nothing-twice");
    if (outsideWriter !== null) findings.doubt(texts.explainOutsideWriter(outsideWriter), "nothing-twice");
    if (diagnosis !== null) await this.#add(diagnosis);
  }

  get #mayWriteUnseen(): boolean {
    return this.#runner.topology.outside.length > 0;
  }

  #diagnose(baseline: Baseline, run: RunSummary): Diagnosis[] {
    const missing = baseline.isTransactional ? [] : findMissingAcks(run);
    if (run.record.ending === "unfinished" || missing.length > 0) return missing;
    const found = run.hasFault
      ? judgeFaultRun(baseline, run, this.#mayWriteUnseen).diagnosis
      : findParallelMistake(baseline, run);
    return found === null ? [] : [found];
  }

  /** Real runs are too slow for shrinking. Their diagrams show only the tuples that matter, too. */
  async #add(found: Diagnosis): Promise<void> {
    const { seed } = found.run.scenario;
    if (this.#findings.has(found)) return;
    if (this.#runner.engine !== "simulator") return this.#findings.add(found, seed);
    const shrinker = {
      baseline: this.#baseline,
      run: (scenario: Scenario) => this.#run(scenario),
      diagnose: (baseline: Baseline, run: RunSummary) => this.#diagnose(baseline, run),
    };
    const simplest = await removeFaults(found, shrinker);
    if (!this.#findings.has(simplest)) this.#findings.add(await shrinkInput(simplest, shrinker), seed);
  }

  async #run(scenario: Scenario): Promise<RunSummary> {
    const { signal, onProgress } = this.#context;
    signal.throwIfAborted();
    onProgress(this.#progress);
    this.#runs++;
    return new RunSummary(this.#nodes, scenario, await this.#runner.run(scenario, signal));
  }
}
