/** Decides from the events of a run when it has ended. This code is pure. */
import { isInternalId, listSpouts, listUserComponents } from "../graph.ts";
import type { RunRecord, Scenario, TaskEvent, TopologyGraph } from "../runner.ts";
import { type ScenarioPlan, sumTickSecs } from "./scenario-plan.ts";
import type { Timing } from "./timing.ts";

/** A run with more events would take too long to judge. */
const eventsMax = 1_000_000;
/** A message may fail this often, and once more for each fault. */
const failuresMax = 3;
/** If bolts fail tuples, a spout may try one this often before it gives up. */
const retriesMax = 20;

export class RunMonitor {
  readonly events: TaskEvent[] = [];
  readonly limitedSpouts = new Set<string>();
  readonly #scenario: Scenario;
  readonly #spoutOfTask: ReadonlyMap<number, string>;
  readonly #quietMs: number;
  /** Checkpoints and batches have no events. After a fault they may need a timeout to go on. */
  readonly #recoveryMs: number;
  readonly #deadlineMs: number;
  /** The messages of each spout task that wait for their ack, with the number of their emits. */
  readonly #pending = new Map<number, Map<string, number>>();
  readonly #failures = new Map<string, number>();
  /** How many inputs of each task are being executed or delayed. */
  readonly #busy = new Map<number, number>();
  readonly #delayed = new Set<number>();
  readonly #isTransactional: boolean;
  #batchTuples = 0;
  #boltFailures = 0;
  #isHopeless = false;
  #hasSpoutEvent = true;
  #hasFault = false;
  #hasExecuted = false;
  #endsAtMs = 0;

  constructor(graph: TopologyGraph, { plan, tasks }: ScenarioPlan, scenario: Scenario, timing: Timing) {
    const spouts = listSpouts(listUserComponents(graph));
    const timeoutMs = (plan.conf["topology.message.timeout.secs"] as number) * 1000;
    this.#scenario = scenario;
    this.#isTransactional = graph.isTransactional;
    this.#spoutOfTask = new Map(
      tasks.filter(({ component }) => spouts.includes(component)).map((task) => [task.id, task.component]),
    );
    this.#quietMs = timing.silenceMs + sumTickSecs(plan) * 1000;
    this.#recoveryMs = graph.components.some(({ id }) => isInternalId(id)) ? 4 * timeoutMs : 0;
    this.#deadlineMs = timing.runMsMax + 2 * timeoutMs * (failuresMax + scenario.faults.length);
  }

  /** True: the run will not become complete, so nothing more should be recorded. */
  get isHopeless(): boolean {
    return this.#isHopeless;
  }

  add(event: TaskEvent): void {
    if (this.events.push(event) > eventsMax) this.#isHopeless = true;
    const { task } = event;
    if (event.kind === "execute") {
      this.#hasExecuted = true;
      this.#delayed.delete(task);
      this.#busy.set(task, (this.#busy.get(task) ?? 0) + 1);
    } else if (event.kind === "return") this.#busy.set(task, (this.#busy.get(task) ?? 0) - 1);
    else if (event.kind === "fail") this.#boltFailures++;
    else if (event.kind === "emit") this.#addEmit(task, event.messageId);
    else if (event.kind === "spout-ack" || event.kind === "spout-fail")
      this.#addResponse(task, event.messageId, event.kind);
    else if (event.kind === "start") this.#hasSpoutEvent = true;
    else if (event.kind === "death" || event.kind === "loss" || event.kind === "timeout")
      this.#addFault(task, event.kind);
  }

  /** A spout has a tuple that it will emit later. */
  addHeld(): void {
    this.#hasSpoutEvent = true;
  }

  /** Call it regularly, while all workers run. `elapsedMs` counts from the start of the run. Null: the run goes on. */
  check(elapsedMs: number): RunRecord["ending"] | null {
    if (this.#isHopeless || elapsedMs > this.#deadlineMs) return "unfinished";
    const waitMs =
      (this.#hasSpoutEvent || this.#hasFault ? this.#quietMs : 0) + (this.#hasFault ? this.#recoveryMs : 0);
    if (waitMs > 0) this.#endsAtMs = Math.max(this.#endsAtMs, elapsedMs + waitMs);
    // A bolt may emit on a timer for ever. Then the run ends a little later all the same.
    const isMoving = this.#hasExecuted && elapsedMs < this.#endsAtMs + 4 * this.#quietMs;
    this.#hasSpoutEvent = this.#hasFault = this.#hasExecuted = false;
    const isBusy = this.#delayed.size > 0 || [...this.#busy.values()].some((count) => count > 0);
    const isPending = [...this.#pending.values()].some((messages) => messages.size > 0);
    return elapsedMs < this.#endsAtMs || isMoving || isBusy || isPending ? null : "complete";
  }

  #addEmit(task: number, messageId: string | null): void {
    const spout = this.#spoutOfTask.get(task);
    if (spout === undefined) return;
    this.#hasSpoutEvent = true;
    // A batch cannot be cut short, so Trident's input must end by itself. Each fault may replay all of it.
    const { tuplesMax, faults } = this.#scenario;
    if (this.#isTransactional && ++this.#batchTuples > tuplesMax * (1 + 3 * faults.length)) {
      this.limitedSpouts.add(spout);
      this.#isHopeless = true;
    }
    if (messageId === null) return;
    const messages = this.#pending.get(task) ?? new Map<string, number>();
    this.#pending.set(task, messages.set(messageId, (messages.get(messageId) ?? 0) + 1));
  }

  #addResponse(task: number, messageId: string, kind: "spout-ack" | "spout-fail"): void {
    this.#hasSpoutEvent = true;
    const messages = this.#pending.get(task);
    const emits = messages?.get(messageId) ?? 0;
    if (emits > 1) messages?.set(messageId, emits - 1);
    else messages?.delete(messageId);
    if (kind === "spout-ack") return;
    const failures = (this.#failures.get(`${task} ${messageId}`) ?? 0) + 1;
    this.#failures.set(`${task} ${messageId}`, failures);
    const { faults } = this.#scenario;
    const hasTimedOutAlone = faults.length === 0 && this.#boltFailures === 0;
    if (hasTimedOutAlone || failures >= failuresMax + faults.length + (this.#boltFailures > 0 ? retriesMax : 0))
      this.#isHopeless = true;
  }

  #addFault(task: number, kind: "death" | "loss" | "timeout"): void {
    this.#hasFault = true;
    if (kind === "timeout") this.#delayed.add(task);
    if (kind !== "death") return;
    this.#pending.delete(task);
    this.#busy.delete(task);
    this.#delayed.delete(task);
  }
}
