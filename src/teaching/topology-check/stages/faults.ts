/** The third stage of a check: targeted faults, followed by random faults or by every possible single fault. */
import { isDeepStrictEqual } from "node:util";
import { findMissingAcks, findUntracked } from "../analysis/ack-causes.ts";
import type { Baseline, Diagnosis, FaultEvidence } from "../analysis/diagnosis.ts";
import { areEqual } from "../analysis/entries.ts";
import { judgeFaultRun, toThirdScenario } from "../analysis/fault-judge.ts";
import { blameIgnoredReplay, findMissingAnchor } from "../analysis/loss-causes.ts";
import { countFailuresUntilGivenUp } from "../analysis/replays.ts";
import type { RunSummary } from "../analysis/run-summary.ts";
import { describeDifference, describeDropped, explainLostTuple } from "../analysis/sentences.ts";
import { type ComparedView, readsTuples } from "../analysis/view.ts";
import { listDifferences } from "../analysis/views.ts";
import {
  killsWorker,
  listEveryFault,
  listKillsOfChangedStates,
  listOtherMoments,
  listOvertakenLosses,
  loseFirstMessages,
  type PlannedFaults,
  planDecisiveFaults,
} from "../fault-plans.ts";
import { followsWindow, isWindowed } from "../graph.ts";
import { getRunCounts } from "../limits.ts";
import * as texts from "../reasons.ts";
import type { Cause } from "../report.ts";
import { type ComponentNode, type Fault, nameState, type Scenario } from "../runner.ts";
import { createSeededScenario, firstFaultSeed, toScenario } from "../scenarios.ts";
import { tryHiddenDuplicates } from "./hidden-duplicates.ts";
import { judgeWithoutFaults } from "./parallel.ts";
import type { CheckSession } from "./session.ts";
import { trySharedStates } from "./shared-states.ts";
import { tryWindowMemory } from "./window-memory.ts";

interface IgnoredReplay {
  readonly diagnosis: Diagnosis;
  /** True if the bolt has a visible memory, which ends up as if the message had never been sent. */
  readonly leavesNoTrace: boolean;
}

const tracedCauses: readonly Cause[] = ["no-message-id", "no-replay", "replay-changed", "unanchored-emit", "early-ack"];

/**
 * Runs the fault stage. `parallel` lists the components that may have several tasks. Returns the number of single
 * faults tried with `exhaustive`, and otherwise null.
 */
export function tryFaults(
  session: CheckSession,
  baseline: Baseline,
  parallel: ReadonlySet<string>,
): Promise<number | null> {
  return new FaultStage(session, baseline, parallel).run();
}

class FaultStage {
  readonly #session: CheckSession;
  readonly #baseline: Baseline;
  readonly #parallel: ReadonlySet<string>;
  readonly #forgetful = new Set<string>();
  readonly #repeating = new Set<string>();
  /** The suspected mistakes, by cause and component, that were already investigated. */
  readonly #followed = new Set<string>();
  readonly #unfinished: RunSummary[] = [];
  /** Reported last, because a missing ack may be just a consequence of another mistake in the same bolt. */
  readonly #missingAcks: Diagnosis[] = [];

  constructor(session: CheckSession, baseline: Baseline, parallel: ReadonlySet<string>) {
    this.#session = session;
    this.#baseline = baseline;
    this.#parallel = parallel;
  }

  async run(): Promise<number | null> {
    const session = this.#session;
    const { options, topology, engine, findings } = session;
    const { reference, views } = this.#baseline;
    const counts = getRunCounts(engine);
    const { kills = true } = options;
    const isAllowed = (fault: Fault) => kills || !killsWorker(fault);
    const keepAllowed = (plans: readonly PlannedFaults[]) => plans.filter(({ faults }) => faults.every(isAllowed));
    const decisive = keepAllowed(planDecisiveFaults(this.#baseline, counts.pauses));
    const single = options.exhaustive === true ? keepAllowed(listEveryFault(this.#baseline)) : null;
    const planned = [...decisive, ...(single ?? [])];
    const unstable = views.filter(({ instability }) => instability === "order" || instability === "time");
    const total = planned.length + (single === null ? (options.seeds ?? counts.seeds) : 0);
    const all = Array.from({ length: total }, (_, at) => firstFaultSeed + at);
    const seeds = options.seed === undefined ? all : [options.seed].filter((seed) => seed >= firstFaultSeed);
    const countTasks = ({ id, tasks }: ComponentNode) => (this.#parallel.has(id) ? tasks : 1);
    for (const [done, seed] of seeds.entries()) {
      session.progress = { stage: "faults", done, total: seeds.length };
      const plan = planned[seed - firstFaultSeed];
      // Random faults can no longer change any verdict.
      if (plan === undefined && findings.hasFailed("nothing-lost") && findings.hasFailed("nothing-twice")) break;
      const scenario =
        plan === undefined
          ? createSeededScenario(topology, reference, countTasks, seed, counts.workers)
          : this.#toScenario(plan, seed);
      await this.#try({ ...scenario, faults: scenario.faults.filter(isAllowed) });
      if (seed === firstFaultSeed) for (const view of unstable) await this.#tryOvertakenReplays(view, seed);
      if (seed === firstFaultSeed + decisive.length - 1) {
        await this.#tryUntilLoss(keepAllowed(listKillsOfChangedStates(reference, counts.followUps)), seed);
        await this.#tryLateReplays(seed);
        await tryHiddenDuplicates(session, this.#baseline);
        if (!kills) continue;
        await tryWindowMemory(session, this.#baseline, seed);
        await trySharedStates(session, this.#baseline, this.#parallel, seed);
      }
    }
    for (const each of this.#missingAcks) {
      if (findings.blames(each.component)) findings.doubt(texts.explainHeldTuples(each.component), "acked-or-failed");
      else await session.report(this.#baseline, each);
    }
    if (seeds.length === 0) findings.doubt(texts.reasons.notTried, "nothing-lost", "nothing-twice");
    const [first] = this.#unfinished;
    if (first !== undefined) {
      const error = first.record.events.findLast((event) => event.kind === "error");
      const reason = texts.explainUnfinishedRuns(this.#unfinished.length, first.scenario.seed, error?.text);
      findings.doubt(reason, "nothing-lost", "nothing-twice");
    }
    return single === null || options.seed !== undefined ? null : single.length;
  }

  async #try(scenario: Scenario): Promise<void> {
    const session = this.#session;
    const baseline = this.#baseline;
    const run = await session.run(scenario);
    if (!run.hasFault) {
      // Compare only stable views, because this run's pauses may have changed the timing and order of the input.
      const views = baseline.views.filter(({ instability }) => instability === null);
      await judgeWithoutFaults(session, { ...baseline, views }, run);
      return;
    }
    session.findings.countRun("acked-or-failed");
    for (const each of baseline.isTransactional ? [] : findUntracked(run)) await session.report(baseline, each);
    if (run.record.ending === "unfinished") return this.#judgeUnfinished(run);
    const givenUp = countFailuresUntilGivenUp(run);
    if (givenUp !== null) session.notes.push(texts.noteGivingUp(givenUp.spout, givenUp.failures));
    const context = {
      forgetful: this.#forgetful,
      repeating: this.#repeating,
      run: (each: Scenario) => session.run(each),
    };
    const { diagnoses, doubts, suspicion } = await judgeFaultRun(baseline, run, context);
    session.findings.countRun("nothing-lost", "nothing-twice");
    for (const { reason, property } of doubts) session.findings.doubt(reason, property);
    for (const diagnosis of diagnoses) await this.#report(diagnosis);
    if (suspicion !== null) await this.#followUp(scenario, suspicion);
  }

  /**
   * Judges a run that did not finish. One cause is a missing anchor: only some inputs of a lost tuple are replayed, and
   * their bolt waits forever for the rest.
   */
  #judgeUnfinished(run: RunSummary): void {
    const { reference, views, isTransactional } = this.#baseline;
    this.#unfinished.push(run);
    for (const held of isTransactional ? [] : findMissingAcks(run)) {
      this.#missingAcks.push(held);
      for (const view of views) {
        const evidence = findMissingAnchor(run, view.component);
        if (
          evidence?.emit === undefined ||
          evidence.component !== held.component ||
          listDifferences(view, run).length === 0
        )
          continue;
        const sentence = explainLostTuple(evidence, describeDropped(evidence.emit));
        this.#session.findings.add(
          { ...evidence, property: "nothing-lost", sentence, run },
          run.scenario.seed,
          reference,
        );
      }
    }
  }

  async #report(diagnosis: Diagnosis): Promise<void> {
    const { property, cause, component } = diagnosis;
    if (property === "nothing-lost" && this.#mayBeKnownLoss(diagnosis)) return;
    if (
      property === "nothing-lost" &&
      (cause === "state-in-memory" ||
        cause === "state-not-put" ||
        diagnosis.file !== undefined ||
        (diagnosis.database !== undefined && cause !== "replay-ignored"))
    )
      this.#forgetful.add(component);
    if (property === "nothing-twice" && cause === "state-in-memory") this.#repeating.add(component);
    await this.#session.report(this.#baseline, diagnosis);
  }

  /**
   * Returns true if this loss may be the effect of a mistake that was already reported. A loss whose cause is visible
   * in the trace always counts as new.
   */
  #mayBeKnownLoss({ cause, component, run }: Diagnosis): boolean {
    if (tracedCauses.includes(cause)) return false;
    // A bolt that fails to save state changes also loses them in a rollback.
    if (this.#forgetful.has(component)) return true;
    return (
      this.#session.findings.hasFailed("nothing-lost") &&
      !run.killsOnlyAtRest &&
      run.record.events.some(({ kind }) => kind === "death")
    );
  }

  /** Tries the same fault with other tuples, until one matters to the result. */
  async #followUp({ faults: [fault], seed }: Scenario, suspicion: FaultEvidence): Promise<void> {
    const { findings, engine, options } = this.#session;
    const key = JSON.stringify([fault?.kind, fault?.component, suspicion.cause, suspicion.component]);
    if (fault === undefined || this.#followed.has(key) || (options.exhaustive === true && options.seed === undefined))
      return;
    this.#followed.add(key);
    const { plans, isComplete } = listOtherMoments(this.#baseline.reference, fault, getRunCounts(engine).followUps);
    await this.#tryUntilLoss(plans, seed);
    if (!isComplete && "tuple" in suspicion)
      findings.doubt(texts.explainHarmlessDrops(suspicion.component), "nothing-lost");
  }

  async #tryUntilLoss(plans: readonly PlannedFaults[], seed: number): Promise<void> {
    for (const plan of plans)
      if (!this.#session.findings.hasFailed("nothing-lost")) await this.#try(this.#toScenario(plan, seed));
  }

  /**
   * Tests an order- or timing-dependent result for ignored replays, by comparing it with a run that omits the message.
   * A bolt that compares consecutive tuples may rightly ignore some replays, so an order-dependent result fails only if
   * every replay is ignored. If only some are, but these leave no trace in the bolt's memory, the verdict is open: a
   * filter for the highest id of each key cannot be told from a bolt that reports each new maximum.
   */
  async #tryOvertakenReplays(view: ComparedView, seed: number): Promise<void> {
    const session = this.#session;
    const { reference, isTransactional } = this.#baseline;
    if (isTransactional || session.findings.hasFailed("nothing-lost")) return;
    const results: (IgnoredReplay | null)[] = [];
    for (const plan of listOvertakenLosses(reference, view.component)) {
      results.push(await this.#findIgnoredReplay(view, this.#toScenario(plan, seed)));
      if (results.at(-1) !== null && !view.dependsOnOrder) break;
    }
    const ignored = results.filter((each) => each !== null);
    const traceless = ignored.find(({ leavesNoTrace }) => leavesNoTrace);
    if (ignored[0] !== undefined && (!view.dependsOnOrder || ignored.length === results.length))
      session.findings.add(ignored[0].diagnosis, seed, reference);
    else if (traceless !== undefined)
      session.findings.doubt(texts.explainSkippedReplays(traceless.diagnosis.component), "nothing-lost");
  }

  /** Tests whether windows drop late replays. Skips processing-time windows, for which no tuple is late. */
  async #tryLateReplays(seed: number): Promise<void> {
    const { findings, nodes } = this.#session;
    const { reference, views, isTransactional } = this.#baseline;
    for (const view of isTransactional ? [] : views) {
      const { component, kind, instability } = view;
      const isResult = kind !== "output" && !(readsTuples(view) && isWindowed(nodes, component));
      if (!isResult || !followsWindow(nodes, component) || instability === "time" || instability === "chance") continue;
      if (findings.hasFailed("nothing-lost")) return;
      const found = await this.#findIgnoredReplay(
        view,
        this.#toScenario(loseFirstMessages(reference, component), seed),
      );
      if (found !== null) findings.add(found.diagnosis, seed, reference);
    }
  }

  /**
   * Runs the scenario, and returns a diagnosis if its result is the same as if the replayed messages had never been
   * sent.
   */
  async #findIgnoredReplay(view: ComparedView, scenario: Scenario): Promise<IgnoredReplay | null> {
    const run = await this.#session.run(scenario);
    const differences = run.record.ending === "complete" ? listDifferences(view, run) : [];
    const difference = differences.find(({ expected }) => expected !== undefined);
    const evidence = blameIgnoredReplay(run, view.component);
    if (difference === undefined || evidence === null) return null;
    const third = await this.#session.run(toThirdScenario(this.#baseline.reference, run));
    if (!areEqual(view.read(run), view.read(third))) return null;
    const sentence = explainLostTuple(evidence, describeDifference(difference));
    const memory = readMemory(run, evidence.component);
    return {
      diagnosis: { ...evidence, property: "nothing-lost", sentence, run },
      leavesNoTrace: memory.length > 0 && isDeepStrictEqual(memory, readMemory(third, evidence.component)),
    };
  }

  #toScenario(plan: PlannedFaults, seed: number): Scenario {
    return toScenario(this.#session.topology, this.#baseline.reference, plan, seed);
  }
}

/** Returns a bolt's state and the maps in its fields, as they are at the end of a run. */
function readMemory(run: RunSummary, bolt: string): unknown[] {
  const maps = [...run.get(bolt).finals].sort(([a], [b]) => a - b).flatMap(([, { fields }]) => Object.values(fields));
  return [...maps, run.record.stored[nameState(bolt)]].filter((each) => each !== undefined);
}
