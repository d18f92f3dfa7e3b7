/**
 * Detects when a Java topology has finished, because Storm's spouts cannot signal the end of input. This code is pure.
 */
import { pluralize } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Activity } from "./activity.ts";
import { type BoltOutline, TickEmits } from "./tick-emits.ts";
import { type DueTimer, TimerWait } from "./timer-wait.ts";

/**
 * The next action of the run. `poll` asks the JVM to poll spouts without sleeping, and `ticks` to send final ticks.
 */
export type Step = { readonly kind: "wait" | "poll" | "ticks" } | Ending;

export interface Ending {
  readonly kind: "end";
  /** False if the run ends with unfinished work. */
  readonly isComplete: boolean;
  /** True if the run ends because of a timeout. */
  readonly isTimeLimit?: boolean;
  /** True if tuples were emitted and have not been executed, or their batch is not committed. */
  readonly leavesTuples?: boolean;
  readonly reason: Text;
}

/** A topology that has been idle for this long is considered finished. */
export const idleMs = 5000;
/**
 * If a program does not depend on time, a spout counts as finished after this many empty `nextTuple` calls, without
 * waiting for `idleMs`. Storm makes about this many calls in that time.
 */
export const emptyCallsMin = 5000;
/** How long to wait for a source, which may need several seconds to connect or respond. */
export const sourceMs = 15_000;
/** The timeout for executor startup and for pending tuples, which may be replayed after Storm's timeout of 30 s. */
const unfinishedMs = 40_000;
/** Activity within this time after the last ticks is attributed to those ticks. */
const afterTicksMs = 2000;
const wait = { kind: "wait" } as const;

export class EndDetector {
  readonly #bolts: readonly BoltOutline[];
  readonly #isSelfContained: boolean;
  readonly #callMsMax: number;
  readonly #tickEmits = new TickEmits(idleMs);
  readonly #timerWait: TimerWait;
  #last: Activity | null = null;
  #counts = "";
  #movedMs = 0;
  /** Each spout's count of empty `nextTuple` calls at the last activity or `poll` request. */
  #emptyCalls: readonly number[] = [];
  #isHurried = false;
  /** Trident's batch counts when a spout last emitted. All later batches are empty. */
  #batches: Activity["batches"] = [];
  /** When the final ticks were last seen in progress. Null if the bolts have received more input since. */
  #tickedMs: number | null = null;

  /** `callMsMax` is how long one call of a component may take before it counts as stuck. */
  constructor(
    bolts: readonly BoltOutline[],
    isSelfContained: boolean,
    callMsMax = 0,
    ownClassNames: readonly string[] = [],
  ) {
    this.#timerWait = new TimerWait(ownClassNames);
    this.#callMsMax = callMsMax;
    this.#bolts = bolts;
    this.#isSelfContained = isSelfContained;
  }

  /** Call with each new set of counts after `main` has returned. `isTicking` is true while the final ticks are sent. */
  observe(activity: Activity, nowMs: number, isTicking: boolean, timers: readonly DueTimer[] = []): Step {
    if (isTicking && this.#tickedMs !== null) this.#tickedMs = nowMs;
    const hasMoved = this.#notice(activity, nowMs, isTicking);
    if (hasMoved) return wait;
    const restMs = nowMs - this.#movedMs;
    // Trident's bolts use ticks only to expire old batches.
    const hasTicks = activity.batches.length === 0 && this.#bolts.some((bolt) => bolt.hasTicks);
    if (hasTicks && this.#tickedMs === null && !isTicking && restMs > idleMs && activity.startingTasks === 0) {
      this.#tickedMs = nowMs;
      return { kind: "ticks" };
    }
    const unfinished = this.#findUnfinished(activity, isTicking);
    const leavesTuples = activity.batches.length === 0 ? activity.inFlight > 0 : this.#hasOpenBatch(activity);
    const limitMs = leavesTuples ? Math.max(unfinishedMs, this.#callMsMax) : unfinishedMs;
    if (unfinished !== null) return restMs > limitMs ? { ...giveUp(limitMs, unfinished), leavesTuples } : wait;
    if (this.#isAfterTicks(nowMs)) return wait;
    const calls = activity.emptyCalls.map((count, index) => count - (this.#emptyCalls[index] ?? 0));
    if (this.#isSelfContained && !hasTicks && !this.#isHurried) {
      this.#isHurried = true;
      this.#emptyCalls = activity.emptyCalls;
      return { kind: "poll" };
    }
    if (this.#isHurried && calls.every((count) => count >= emptyCallsMin)) return exhausted;
    if (calls.includes(0)) return restMs > sourceMs ? giveUp(sourceMs, blockedSpout) : wait;
    if (restMs <= (activity.spoutEmits > 0 ? idleMs : sourceMs)) return wait;
    if (this.#timerWait.isWaiting(timers, nowMs, restMs)) return wait;
    const late = this.#timerWait.findLate(timers, restMs);
    return late === undefined ? idle : leaveTimer(late);
  }

  /** Returns true if any data was processed since the previous counts. */
  #notice(activity: Activity, nowMs: number, isTicking: boolean): boolean {
    const { components, spoutEmits, startingTasks, emptyCalls, batches } = activity;
    const hasInput = spoutEmits !== this.#last?.spoutEmits || startingTasks !== this.#last.startingTasks;
    const hasChanged = JSON.stringify(components) !== JSON.stringify(this.#last?.components);
    const counts = JSON.stringify(this.#tickEmits.omitFrom(components, this.#bolts, nowMs));
    let hasWorked = counts !== this.#counts && !this.#isAfterTicks(nowMs);
    if (hasInput || hasWorked) this.#tickedMs = null;
    if (hasInput) this.#batches = batches;
    if (hasInput) this.#timerWait.reset();
    // During the final ticks, changed counts mean work only while tuples are still in flight.
    if (isTicking) hasWorked = hasChanged && activity.inFlight > 0;
    // In Trident, changed counts alone do not mean work, because an aggregate emits a tuple even for an empty batch.
    if (batches.length > 0) hasWorked = hasChanged && this.#hasOpenBatch(activity);
    this.#last = activity;
    this.#counts = counts;
    // Lower the baseline if a count has dropped. An emit resets the count only later, when `nextTuple` returns.
    this.#emptyCalls = emptyCalls.map((count, index) => Math.min(count, this.#emptyCalls[index] ?? 0));
    if (!hasInput && !hasWorked) return false;
    this.#movedMs = nowMs;
    this.#emptyCalls = emptyCalls;
    this.#isHurried = false;
    return true;
  }

  #isAfterTicks(nowMs: number): boolean {
    return this.#tickedMs !== null && nowMs - this.#tickedMs < afterTicksMs;
  }

  #hasOpenBatch({ batches }: Activity): boolean {
    return batches.some(({ committed }, index) => committed < (this.#batches[index]?.started ?? 0));
  }

  #findUnfinished(activity: Activity, isTicking: boolean): Text | null {
    const { startingTasks, inFlight, pending, batches } = activity;
    if (startingTasks > 0)
      return {
        en: `${pluralize(startingTasks, "task")} did not finish open or prepare`,
        zh: `${startingTasks} 个 task 的 open 或 prepare 没有返回`,
      };
    if (this.#hasOpenBatch(activity)) return { en: "a batch has not been committed", zh: "有一个 batch 还没有提交" };
    if (inFlight > 0 && batches.length === 0)
      return {
        en: `the bolts have yet to execute ${pluralize(inFlight, "tuple")}`,
        zh: `bolt 还有 ${inFlight} 个 tuple 没有处理完`,
      };
    if (isTicking) return { en: "a bolt has not finished its last tick", zh: "有一个 bolt 还没有处理完最后一个 tick" };
    if (pending > 0)
      return {
        en: `ack or fail has not been called for ${pluralize(pending, "tuple")}`,
        zh: `还有 ${pending} 个 tuple 没有被 ack 或 fail`,
      };
    return null;
  }
}

const blockedSpout = {
  en: "a spout is inactive, or its nextTuple has not returned",
  zh: "有一个 spout 未激活，或者它的 nextTuple 还没有返回",
};

const exhausted: Ending = {
  kind: "end",
  isComplete: true,
  reason: {
    en: `ending the run: all tuples have been processed, and ${emptyCallsMin} calls to nextTuple emitted nothing`,
    zh: `运行结束：所有 tuple 均已处理完毕，且连续 ${emptyCallsMin} 次调用 nextTuple 均未发出新 tuple`,
  },
};

const idle: Ending = {
  kind: "end",
  isComplete: true,
  reason: {
    en: `ending the run: no data has flowed for ${idleMs / 1000} s. To run for longer, add --until ctrl-c`,
    zh: `运行结束：已有 ${idleMs / 1000} 秒没有数据流动。要运行得更久，请加上 --until ctrl-c`,
  },
};

function leaveTimer({ className, inMs }: DueTimer): Ending {
  const seconds = Math.round(inMs / 1000);
  const reason = {
    en: `ending the run, although a timer of ${className} is due in ${seconds} s. To wait for it, add --until ctrl-c`,
    zh: `运行结束，但 ${className} 的定时器还要 ${seconds} 秒才会触发。如需等待，请加上 --until ctrl-c`,
  };
  return { ...idle, reason };
}

function giveUp(afterMs: number, { en, zh }: Text): Ending {
  const seconds = afterMs / 1000;
  const reason = {
    en: `ending the run after ${seconds} s of inactivity, although ${en}`,
    zh: `已有 ${seconds} 秒没有数据流动，运行结束；不过，${zh}`,
  };
  return { kind: "end", isComplete: false, isTimeLimit: true, reason };
}
