/** What the stages of one check share: the runner, the findings and the progress. */
import type { Text } from "../../../platform/i18n/index.ts";
import { findMissingAcks, findUntracked } from "../analysis/ack-causes.ts";
import type { Baseline, Diagnosis } from "../analysis/diagnosis.ts";
import { judgeFaultRun } from "../analysis/fault-judge.ts";
import { judgeParallelRun } from "../analysis/parallel-causes.ts";
import { RunSummary } from "../analysis/run-summary.ts";
import type { CheckContext, CheckOptions, CheckProgress } from "../check.ts";
import { lateRunError } from "../errors.ts";
import { Findings, isNeeded } from "../findings.ts";
import { listUserComponents } from "../graph.ts";
import type { Guarantee } from "../report.ts";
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

  /** No property of the result can hold any more. On real workers, the user hears that at once. */
  doubtResult(reason: Text): void {
    this.findings.doubt(reason, "same-in-parallel", "nothing-lost", "nothing-twice");
    if (this.engine !== "simulator") this.#doubt ??= reason;
  }

  async run(scenario: Scenario): Promise<RunSummary> {
    const { signal, onProgress } = this.#context;
    signal.throwIfAborted();
    // The simulator's whole report comes within seconds.
    const first = this.engine === "simulator" ? undefined : this.findings.findFirst(this.expected);
    onProgress({ ...this.progress, finding: first?.sentence, doubt: this.#doubt });
    this.runs++;
    const record = await this.#runner.run(scenario, signal);
    // A component in another language has events of its own.
    const hasSubprocess = record.events.some(({ kind }) => kind === "subprocess");
    const mayWriteUnseen =
      this.topology.outside.length > (hasSubprocess ? 1 : 0) ||
      record.events.some((event) => event.kind === "write" && event.text === "socket");
    const run = new RunSummary(this.nodes, scenario, { ...record, mayWriteUnseen });
    if (this.engine === "processes" && isOnlyLate(run)) throw lateRunError();
    return run;
  }

  /**
   * Adds a finding with the shortest run that shows it. Real runs are too slow for shrinking, and a report draws only
   * the findings that decide its verdict. Each diagram shows only the tuples that matter, anyway.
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

/** On real workers, tuples time out by the clock. Returns true if nothing else explains why the run was given up. */
function isOnlyLate(run: RunSummary): boolean {
  const { ending, events, limitedSpouts } = run.record;
  if (ending === "complete" || isDisturbed(run.scenario) || limitedSpouts.length > 0) return false;
  return !events.some(({ kind }) => kind === "fail" || kind === "error") && findMissingAcks(run).length === 0;
}
