/** The second stage of a check: runs with the configured parallelism and several workers, one change at a time. */
import { findMissingAcks, findUntracked } from "../analysis/ack-causes.ts";
import type { Baseline } from "../analysis/diagnosis.ts";
import { onlyAddsStamps } from "../analysis/guesses.ts";
import { findReadTwice, judgeParallelRun } from "../analysis/parallel-causes.ts";
import type { RunSummary } from "../analysis/run-summary.ts";
import { listDifferences, omitBookkeeping } from "../analysis/views.ts";
import { listSpouts } from "../graph.ts";
import * as texts from "../reasons.ts";
import type { ComponentNode } from "../runner.ts";
import { placeTasks } from "../scenarios.ts";
import type { CheckSession } from "./session.ts";

export interface ParallelResult {
  /** The baseline, without the views that turned out to be a bolt's internal bookkeeping. */
  readonly baseline: Baseline;
  /**
   * The components that are correct at their configured parallelism. Null if the topology fails with several workers.
   */
  readonly components: ReadonlySet<string> | null;
}

export function tryParallel(session: CheckSession, baseline: Baseline): Promise<ParallelResult> {
  session.progress = { ...session.progress, stage: "parallel" };
  return new ParallelStage(session, baseline).run();
}

/** Judges a fault-free run and reports its findings. Returns false if there is a mistake. */
export async function judgeWithoutFaults(session: CheckSession, baseline: Baseline, run: RunSummary): Promise<boolean> {
  const { findings } = session;
  findings.countRun("same-in-parallel", "acked-or-failed");
  for (const each of baseline.isTransactional ? [] : findUntracked(run)) await session.report(baseline, each);
  const missing = baseline.isTransactional ? [] : findMissingAcks(run);
  for (const each of missing) await session.report(baseline, each);
  if (run.record.ending === "unfinished") findings.doubt(texts.reasons.unfinished, "same-in-parallel");
  if (run.record.ending === "unfinished" || missing.length > 0) return missing.length === 0;
  const { diagnosis, doubt } = judgeParallelRun(baseline, run, session.engine);
  if (doubt !== null) findings.doubt(doubt, "same-in-parallel");
  if (diagnosis !== null) await session.report(baseline, diagnosis);
  return diagnosis === null;
}

class ParallelStage {
  readonly #session: CheckSession;
  readonly #right = new Set<string>();
  #baseline: Baseline;

  constructor(session: CheckSession, baseline: Baseline) {
    this.#session = session;
    this.#baseline = baseline;
  }

  async run(): Promise<ParallelResult> {
    const { nodes, engine } = this.#session;
    const spouts = listSpouts(nodes);
    const several = nodes.filter(({ tasks }) => tasks > 1).map(({ id }) => id);
    const bolts = several.filter((id) => !spouts.includes(id));
    await this.#trySpouts(several.filter((id) => spouts.includes(id)));
    if (bolts.length > 0) await this.#tryBolts(bolts);
    const workers = engine === "simulator" ? 3 : 2;
    let isRight = await this.#try(6, [...this.#right], workers);
    if (!isRight && this.#right.size > 0) {
      this.#right.clear();
      isRight = await this.#try(7, [], workers);
    }
    const views = this.#baseline.views.filter(({ isOnlyForParallel }) => isOnlyForParallel !== true);
    return { baseline: { ...this.#baseline, views }, components: isRight ? this.#right : null };
  }

  /** Runs spouts in parallel without recorded input, because all their tasks would get the same recorded values. */
  async #trySpouts(spouts: readonly string[]): Promise<void> {
    const { findings } = this.#session;
    const { reference, stableColumns, isTransactional } = this.#baseline;
    const { recordedInput } = reference.scenario;
    const reading = spouts.filter(
      (id) =>
        !Object.hasOwn(recordedInput, id) ||
        onlyAddsStamps(reference.get(id).emitted[0] ?? [], stableColumns.get(id) ?? []),
    );
    for (const id of spouts) if (!reading.includes(id)) this.#session.notes.push(texts.noteOneTask(id));
    if (reading.length === 0) return;
    const others = Object.entries(recordedInput).filter(([id]) => !reading.includes(id));
    const run = await this.#run(4, reading, 1, Object.fromEntries(others));
    findings.countRun("same-in-parallel");
    const differs = this.#baseline.views.some((view) => listDifferences(view, run).length > 0);
    for (const id of reading) {
      // Skip TypeScript Trident sources. They also run operations, so their emits do not show which input they read.
      const found =
        isTransactional && this.#session.engine !== "java"
          ? null
          : findReadTwice(this.#baseline, run, id, stableColumns.get(id) ?? []);
      if (found !== null) findings.add(found, run.scenario.seed, reference);
      // The results are not comparable if the input is truncated (the limit applies per task) or random.
      if (reference.record.limitedSpouts.includes(id) || Object.hasOwn(recordedInput, id)) continue;
      if (differs) findings.doubt(texts.explainOtherInput(id), "same-in-parallel");
      else this.#right.add(id);
    }
  }

  /** If running all bolts in parallel fails, blames the first bolt that also fails as the only parallel one. */
  async #tryBolts(bolts: readonly string[]): Promise<void> {
    const { recordedInput } = this.#baseline.reference.scenario;
    const isWrong = (run: RunSummary) =>
      run.record.ending === "complete" &&
      judgeParallelRun(this.#baseline, run, this.#session.engine).diagnosis !== null;
    let shown = await this.#run(5, bolts, 1, recordedInput);
    for (const id of bolts.length > 1 && isWrong(shown) ? bolts : []) {
      const alone = await this.#run(5, [id], 1, recordedInput);
      if (!isWrong(alone)) continue;
      shown = alone;
      break;
    }
    if (await judgeWithoutFaults(this.#session, this.#baseline, shown)) for (const id of bolts) this.#right.add(id);
  }

  async #try(seed: number, several: readonly string[], workers: number): Promise<boolean> {
    const run = await this.#run(seed, several, workers, this.#baseline.reference.scenario.recordedInput);
    return judgeWithoutFaults(this.#session, this.#baseline, run);
  }

  async #run(
    seed: number,
    several: readonly string[],
    workers: number,
    recordedInput: Record<string, readonly string[]>,
  ) {
    const { nodes, topology, findings, options } = this.#session;
    const ids = nodes.map(({ id }) => id);
    const count = ({ id, tasks }: ComponentNode) => (several.includes(id) ? tasks : 1);
    const placement = placeTasks(topology, count, ({ id }, index) => (Math.max(0, ids.indexOf(id)) + index) % workers);
    const run = await this.#session.run({ ...this.#baseline.reference.scenario, seed, placement, recordedInput });
    const isSameInput =
      Object.keys(recordedInput).length === Object.keys(this.#baseline.reference.scenario.recordedInput).length;
    if (options.result !== undefined || !isSameInput) return run;
    const all = this.#baseline.views;
    const views = omitBookkeeping(all, run);
    this.#baseline = { ...this.#baseline, views };
    if (all.some(({ component }) => !views.some((view) => view.component === component)))
      findings.doubt(texts.reasons.noOutcome, "same-in-parallel", "nothing-lost", "nothing-twice");
    return run;
  }
}
