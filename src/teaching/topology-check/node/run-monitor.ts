/**
 * Decides from the events of a run when its input has ended, when it is at rest, and when it is over.
 * This code is pure.
 */
import { FailureCounts } from "../failure-counts.ts";
import { isInternalId, listSpouts, listUserComponents } from "../graph.ts";
import { limits } from "../limits.ts";
import { isDisturbed, type RunRecord, type Scenario, type TaskEvent, type TopologyGraph } from "../runner.ts";
import { type ScenarioPlan, sumTickSecs } from "./scenario-plan.ts";
import type { Signal, SpoutState } from "./task-probe.ts";
import type { Timing } from "./timing.ts";

/** `rest`: the spouts pause, and the run is at rest. `release`: the input has ended, so open windows may close. */
export type RunPhase = "running" | "rest" | "release" | RunRecord["ending"];

/** Bolts may hold tuples for this fraction of their timeout before the monitor stops waiting for them. */
const holdingShare = 0.7;
/** Recovery takes two commits, because the first one after a fault may have started before it. */
const commitsToRecover = 2;

export class RunMonitor {
  readonly events: TaskEvent[] = [];
  readonly limitedSpouts = new Set<string>();
  readonly #scenario: Scenario;
  readonly #timing: Timing;
  readonly #spoutOfTask: ReadonlyMap<number, string>;
  readonly #spoutStates = new Map<number, SpoutState>();
  readonly #tickMs: number;
  readonly #holdingMs: number;
  /** The time that checkpoints and batches get to recover from a fault. They emit no events while they time out. */
  readonly #recoveryMs: number;
  readonly #deadlineMs: number;
  /** The pending message ids of each spout task, with their emit counts. */
  readonly #pending = new Map<number, Map<string, number>>();
  readonly #failures = new FailureCounts();
  /** The tasks whose subprocess has not completed its handshake. */
  readonly #starting = new Set<number>();
  /** How many inputs of each task are being executed or delayed. */
  readonly #busy = new Map<number, number>();
  readonly #delayed = new Set<number>();
  /** The spout tasks that have not emitted since a failure. */
  readonly #failing = new Set<number>();
  /** The checkpoints that were committed since the last fault. */
  readonly #commits = new Set<number>();
  readonly #isTransactional: boolean;
  readonly #readsTopics: () => boolean;
  #batchTuples = 0;
  #boltFailures = 0;
  #shouldAbort = false;
  /** What has happened since the last call of `check`. */
  #seen = { spoutEvent: true, spoutEmit: true, fault: false, execution: false };
  #spoutEventMs = 0;
  #spoutEmitMs = 0;
  #recoversUntilMs = 0;

  constructor(
    graph: TopologyGraph,
    { plan, tasks, timeoutMs }: ScenarioPlan,
    scenario: Scenario,
    timing: Timing,
    readsTopics = () => false,
  ) {
    const spouts = listSpouts(listUserComponents(graph));
    const extendedTimeoutMs = (plan.conf["topology.message.timeout.secs"] as number) * 1000;
    this.#scenario = scenario;
    this.#timing = timing;
    this.#readsTopics = readsTopics;
    this.#isTransactional = graph.isTransactional;
    this.#spoutOfTask = new Map(
      tasks.filter(({ component }) => spouts.includes(component)).map((task) => [task.id, task.component]),
    );
    this.#tickMs = sumTickSecs(plan) * 1000;
    this.#holdingMs = holdingShare * timeoutMs;
    this.#recoveryMs =
      graph.isTransactional || graph.components.some(({ id }) => isInternalId(id)) ? 4 * extendedTimeoutMs : 0;
    this.#deadlineMs = timing.runMsMax + 2 * extendedTimeoutMs * (limits.failures + scenario.faults.length);
  }

  /** True means that the run will not become complete, so nothing more should be recorded. */
  get shouldAbort(): boolean {
    return this.#shouldAbort;
  }

  add(event: TaskEvent): void {
    if (this.events.push(event) > limits.events) this.#shouldAbort = true;
    const { task } = event;
    this.#failures.add(event);
    if (event.kind === "subprocess") this.#starting.add(task);
    if (event.kind === "start") this.#starting.delete(task);
    if (event.kind === "execute") {
      this.#seen.execution = true;
      this.#delayed.delete(task);
      this.#busy.set(task, (this.#busy.get(task) ?? 0) + 1);
    } else if (event.kind === "return") this.#busy.set(task, (this.#busy.get(task) ?? 0) - 1);
    else if (event.kind === "fail") this.#boltFailures++;
    else if (event.kind === "emit") this.#addEmit(task, event.messageId);
    else if (event.kind === "spout-ack" || event.kind === "spout-fail") this.#addResponse(event);
    else if (event.kind === "start" || event.kind === "commit-failure") this.#seen.spoutEvent = true;
    else if (event.kind === "death" || event.kind === "loss" || event.kind === "timeout")
      this.#addFault(task, event.kind);
  }

  addSignal(signal: Signal): void {
    if (signal.kind === "spout") this.#spoutStates.set(signal.task, signal.state);
    else if (signal.kind === "limit") this.limitedSpouts.add(signal.component);
    else this.#commits.add(signal.txid);
  }

  /** Call when the spouts resume after a pause. */
  resume(): void {
    for (const [task, state] of this.#spoutStates) if (state === "paused") this.#spoutStates.delete(task);
    this.#seen.spoutEvent = this.#seen.spoutEmit = true;
  }

  /** Call it regularly, while all workers run. `elapsedMs` counts from the start of the run. */
  check(elapsedMs: number): RunPhase {
    if (this.#shouldAbort || elapsedMs > this.#deadlineMs) return "unfinished";
    const seen = this.#seen;
    this.#seen = { spoutEvent: false, spoutEmit: false, fault: false, execution: false };
    const states = [...this.#spoutOfTask.keys()].map((task) => this.#spoutStates.get(task) ?? "active");
    if (seen.fault) this.#recoversUntilMs = elapsedMs + this.#recoveryMs;
    const isRecovering = elapsedMs < this.#recoversUntilMs && this.#commits.size < commitsToRecover;
    if (seen.spoutEmit || states.includes("holding")) this.#spoutEmitMs = this.#spoutEventMs = elapsedMs;
    if (seen.spoutEvent || seen.fault || isRecovering || this.#starting.size > 0) this.#spoutEventMs = elapsedMs;
    const { restMs, silenceMs, replayMs } = this.#timing;
    const silentMs = elapsedMs - this.#spoutEventMs - this.#tickMs;
    const isBusy = this.#delayed.size > 0 || [...this.#busy.values()].some((count) => count > 0);
    const isPending = [...this.#pending.values()].some((messages) => messages.size > 0);
    if (states.includes("paused"))
      return !isBusy && silentMs >= (isPending ? Math.max(restMs, this.#holdingMs) : restMs) ? "rest" : "running";
    // Bound the wait, because a bolt may emit from a timer forever.
    const isMoving = seen.execution && silentMs < 2 * silenceMs + this.#tickMs;
    const isSilent = silentMs >= (this.#failing.size > 0 ? replayMs : silenceMs);
    if (isSilent && !isMoving && !isBusy && !isPending) return "complete";
    const isWorking = [...this.#busy.values()].some((count) => count > 0);
    return !isWorking && this.#hasInputEnded(states, elapsedMs - this.#spoutEmitMs) ? "release" : "running";
  }

  /**
   * Returns true if the spouts have been silent for long enough. A spout that has not reported its end gets more time.
   */
  #hasInputEnded(states: readonly SpoutState[], silentMs: number): boolean {
    const { releaseMs, silenceMs } = this.#timing;
    const isCertain = this.#isTransactional || states.every((state) => state === "ended");
    const waitMs = (isCertain ? releaseMs : Math.max(releaseMs, silenceMs / 2)) + this.#tickMs;
    return silentMs >= Math.min(waitMs, this.#holdingMs);
  }

  #addEmit(task: number, messageId: string | null): void {
    const spout = this.#spoutOfTask.get(task);
    if (spout === undefined) return;
    this.#seen.spoutEmit = true;
    this.#failing.delete(task);
    // A batch cannot be truncated, so abort the run if Trident's input does not end. The limit grows with the faults,
    // because each one may replay the whole input.
    const { tuplesMax, faults } = this.#scenario;
    if (this.#isTransactional && !this.#readsTopics() && ++this.#batchTuples > tuplesMax * (1 + 3 * faults.length)) {
      this.limitedSpouts.add(spout);
      this.#shouldAbort = true;
    }
    if (messageId === null) return;
    const messages = this.#pending.get(task) ?? new Map<string, number>();
    this.#pending.set(task, messages.set(messageId, (messages.get(messageId) ?? 0) + 1));
  }

  #addResponse({ task, kind, messageId, isForced }: TaskEvent & { kind: "spout-ack" | "spout-fail" }): void {
    this.#seen.spoutEvent = true;
    const messages = this.#pending.get(task);
    const emits = messages?.get(messageId) ?? 0;
    if (emits > 1) messages?.set(messageId, emits - 1);
    else messages?.delete(messageId);
    if (kind === "spout-fail") this.#failing.add(task);
    if (kind === "spout-ack" || isForced === true) return;

    const hasTimedOutAlone = !isDisturbed(this.#scenario) && this.#boltFailures === 0;
    const failuresMax = limits.failures + this.#scenario.faults.length + (this.#boltFailures > 0 ? limits.retries : 0);
    if (hasTimedOutAlone || this.#failures.greatest >= failuresMax) this.#shouldAbort = true;
  }

  #addFault(task: number, kind: "death" | "loss" | "timeout"): void {
    this.#seen.fault = true;
    this.#commits.clear();
    if (kind === "timeout") this.#delayed.add(task);
    if (kind !== "death") return;
    this.#spoutStates.delete(task);
    this.#pending.delete(task);
    this.#busy.delete(task);
    this.#delayed.delete(task);
  }
}
