/** The state shared by the stages of one check: the runner, the findings and the progress. */
import type { Text } from "../../../platform/i18n/index.ts";
import { findMissingAcks, findUntracked } from "../analysis/ack-causes.ts";
import type { Baseline, Diagnosis } from "../analysis/diagnosis.ts";
import { judgeFaultRun } from "../analysis/fault-judge.ts";
import { judgeParallelRun } from "../analysis/parallel-causes.ts";
import { RunSummary } from "../analysis/run-summary.ts";
import type { CheckContext, CheckOptions, CheckProgress } from "../check-options.ts";
import { lateRunError } from "../errors.ts";
import { Findings, isNeeded } from "../findings.ts";
import { listUserComponents } from "../graph.ts";
import type { CheckReport, Guarantee } from "../report.ts";
import { type ComponentNode, isDisturbed, type Runner, type Scenario, type TopologyGraph } from "../runner.ts";
import { removeFaults, shrinkInput } from "./shrink.ts";

export class CheckSession {
  readonly options: CheckOptions;
  readonly engine: Runner["engine"];
  readonly topology: TopologyGraph;
  /** The user's components. */
  readonly nodes: readonly ComponentNode[];
  readonly findings = new Findings();
  readonly notes: Text[] = [];
  progress: CheckProgress = { stage: "reference", done: 0, total: 0 };
  runs = 0;
  control: CheckReport["control"];
  /** The run that `control` describes. */
  halfRun: RunSummary | undefined;
  #doubt: Text | undefined;
  readonly #runner: Runner;
  readonly #context: CheckContext;

  constructor(runner: Runner, options: CheckOptions, context: CheckContext) {
    this.options = options;
    this.engine = runner.engine;
    this.topology = runner.topology;
    this.nodes = listUserComponents(runner.topology);
    this.#runner = runner;
    this.#context = context;
  }

  get expected(): Guarantee {
    return this.options.expect ?? "at-least-once";
  }

  /** Marks all properties of the result as inconclusive. On real workers, this is reported immediately. */
  doubtResult(reason: Text): void {
    this.findings.doubt(reason, "same-in-parallel", "nothing-lost", "nothing-twice");
    if (this.engine !== "simulator") this.#doubt ??= reason;
  }

  async run(scenario: Scenario): Promise<RunSummary> {
    const { signal, onProgress } = this.#context;
    signal.throwIfAborted();
    // The simulator needs no early finding, because its full report takes only seconds.
    const first = this.engine === "simulator" ? undefined : this.findings.findFirst(this.expected);
    onProgress({ ...this.progress, finding: first?.sentence, doubt: this.#doubt });
    this.runs++;
    const record = await this.#runner.run(scenario, signal);
    // A multilang subprocess does not count as unobserved, because it reports its own events.
    const hasSubprocess = record.events.some(({ kind }) => kind === "subprocess");
    const mayWriteUnseen =
      this.topology.outside.length > (hasSubprocess ? 1 : 0) ||
      record.events.some((event) => event.kind === "write" && event.text === "socket");
    const run = new RunSummary(this.nodes, scenario, { ...record, mayWriteUnseen });
    if (this.engine === "processes" && isOnlyLate(run)) throw lateRunError();
    return run;
  }

  /**
   * Adds a finding with the shortest run that reproduces it. Shrinking is skipped for real workers, which are too slow,
   * and for findings that do not affect the verdict, which get no diagram.
   */
  async report(baseline: Baseline, found: Diagnosis): Promise<void> {
    const { findings } = this;
    const { seed } = found.run.scenario;
    if (findings.has(found)) return;
    if (this.engine !== "simulator" || !isNeeded(found.property, this.expected))
      return findings.add(found, seed, baseline.reference);
    const shrinker = {
      baseline,
      run: (scenario: Scenario) => this.run(scenario),
      diagnose: (small: Baseline, run: RunSummary) => this.#diagnose(small, run),
    };
    const simplest = await removeFaults(found, shrinker);
    if (!findings.has(simplest)) findings.add(await shrinkInput(simplest, shrinker), seed, baseline.reference);
  }

  async #diagnose(baseline: Baseline, run: RunSummary): Promise<Diagnosis[]> {
    const missing = baseline.isTransactional ? [] : findMissingAcks(run);
    if (run.record.ending === "unfinished" || missing.length > 0) return missing;
    const context = { forgetful: new Set<string>(), run: (scenario: Scenario) => this.run(scenario) };
    const untracked = baseline.isTransactional ? [] : findUntracked(run);
    if (run.hasFault) return [...untracked, ...(await judgeFaultRun(baseline, run, context)).diagnoses];
    const { diagnosis } = judgeParallelRun(baseline, run, this.engine);
    return diagnosis === null || run.scenario.faults.length > 0 ? [] : [diagnosis];
  }
}

/** Returns true if the run was aborted only because tuples timed out on a real worker's wall clock. */
function isOnlyLate(run: RunSummary): boolean {
  const { ending, events, limitedSpouts } = run.record;
  if (ending === "complete" || isDisturbed(run.scenario) || limitedSpouts.length > 0) return false;
  return !events.some(({ kind }) => kind === "fail" || kind === "error") && findMissingAcks(run).length === 0;
}
