/**
 * Tells a tuple that waits behind a slow or paused bolt from one that was lost.
 *
 * While a spout task has pending tuples, it sends a probe through the queue of every downstream task, one depth after
 * the other, and each task answers when it has finished the work that came before the probe. Queues keep their order,
 * so after such a sweep no earlier tuple is still waiting in one. A tuple may time out only when two sweeps have passed
 * it, most of a message timeout apart. The second one covers a bolt that buffers tuples and pauses when it writes them.
 *
 * A window resets the timeouts of the tuples that it holds, and these messages wait in the ackers' queues. So in front
 * of a window, a sweep ends with the ackers.
 *
 * Silence needs no interpretation: a blocked thread answers when it continues, and a crashed worker when it is back.
 */
import { findReachable, isWindowed } from "../topology/index.ts";
import { computeDepths, type TopologyPlan } from "./plan.ts";

/** Sends a probe or its answer. Both carry the same id, which is at least 1. */
export type SendProbe = (sourceTask: number, targetTask: number, probeId: number) => void;

/** The number of calls of `QueueProbes.poll` in a message timeout. */
export const pollsPerTimeout = 10;
/** The polls between a tuple's two sweeps. With idle bolts, the second one ends before Storm would fail the tuple. */
const pollsBetweenSweeps = 7;

/** The spout's side. This code is pure. */
export class QueueProbes {
  /** Increases with each sweep. The task records it with each tuple that it emits. */
  period = 0;
  /** The tuples of this period and earlier ones may time out. */
  lostPeriod = -1;
  readonly #taskId: number;
  /** The downstream tasks, by depth. */
  readonly #levels: readonly (readonly number[])[];
  readonly #send: SendProbe;
  /** The finished sweeps that no second sweep has followed yet, oldest first. */
  readonly #passed: { readonly period: number; readonly endPoll: number }[] = [];
  /** The tasks of the current level that have not answered. Empty between sweeps. */
  #awaited = new Set<number>();
  #level = 0;
  #polls = 0;
  #startPoll = 0;

  constructor(plan: TopologyPlan, componentId: string, taskId: number, send: SendProbe) {
    const depths = computeDepths(plan);
    const components = [...plan.components.values()].filter(({ id }) => depths.has(id));
    const downstream = findReachable(componentId, components);
    const bolts = components.filter(({ id }) => downstream.has(id));
    const levels = [...Map.groupBy(bolts, ({ id }) => depths.get(id) ?? 0)]
      .sort(([a], [b]) => a - b)
      .map(([, level]) => level.flatMap(({ tasks }) => tasks));
    this.#levels = bolts.some(({ conf }) => isWindowed(conf)) ? [...levels, plan.ackerTasks] : levels;
    this.#taskId = taskId;
    this.#send = send;
  }

  /** True if a bolt has left a probe unanswered since the previous poll. */
  get isHeldUp(): boolean {
    return this.#awaited.size > 0 && this.#polls > this.#startPoll;
  }

  isProbed(taskId: number): boolean {
    return this.#levels.some((level) => level.includes(taskId));
  }

  /** Starts a sweep, or repeats the unanswered probes, which a crash may have lost. */
  poll(hasPending: boolean): void {
    this.#polls++;
    if (!hasPending) this.#awaited.clear();
    else if (this.#awaited.size > 0) this.#sendAwaited();
    else {
      this.period++;
      this.#startPoll = this.#polls;
      this.#enter(0);
    }
  }

  onAnswer(taskId: number, probeId: number): void {
    if (probeId === this.period && this.#awaited.delete(taskId) && this.#awaited.size === 0)
      this.#enter(this.#level + 1);
  }

  #enter(level: number): void {
    this.#level = level;
    this.#awaited = new Set(this.#levels[level]);
    if (this.#awaited.size > 0) this.#sendAwaited();
    else this.#finishSweep();
  }

  #sendAwaited(): void {
    for (const taskId of this.#awaited) this.#send(this.#taskId, taskId, this.period);
  }

  #finishSweep(): void {
    this.#passed.push({ period: this.period - 1, endPoll: this.#polls });
    const index = this.#passed.findLastIndex(({ endPoll }) => this.#startPoll - endPoll >= pollsBetweenSweeps);
    this.lostPeriod = this.#passed.splice(0, index + 1).at(-1)?.period ?? this.lostPeriod;
  }
}

/** The bolt's side, for work that continues after `execute` has returned. This code is pure. */
export class ProbeGate {
  /** By spout task: its current probe, and the count of finished tuples at which the probe may be answered. */
  readonly #waiting = new Map<number, { readonly probeId: number; readonly finished: number }>();

  /** Returns true if the bolt has finished as many tuples as it was working on when this probe first arrived. */
  mayAnswer(spoutTask: number, probeId: number, finished: number, unfinished: number): boolean {
    if (unfinished === 0) return true;
    const waiting = this.#waiting.get(spoutTask);
    if (waiting?.probeId === probeId) return finished >= waiting.finished;
    this.#waiting.set(spoutTask, { probeId, finished: finished + unfinished });
    return false;
  }
}
