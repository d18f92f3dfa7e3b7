/**
 * Decides when a Java topology has done its work. A spout of Storm cannot say that its input has ended.
 * This code is pure.
 */
import { pluralize } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Activity } from "./activity.ts";
import { type BoltOutline, TickEmits } from "./tick-emits.ts";

/** `hurry` and `ticks` are requests to LocalLauncher.java. */
export type Step = { readonly kind: "wait" | "hurry" | "ticks" } | Ending;

export interface Ending {
  readonly kind: "end";
  /** False means that the run gives up although work is left. */
  readonly isComplete: boolean;
  /** True means that it gives up because it has waited too long. */
  readonly isTimeLimit?: boolean;
  readonly reason: Text;
}

/** A topology in which nothing has moved for this time has done its work. */
export const idleMs = 5000;
/** Storm calls an idle spout about so often in that time. For a program without a clock, only the calls count. */
export const emptyCallsMin = 5000;
/** A source may need some seconds to connect, or to answer. */
export const sourceMs = 15_000;
/**
 * Tuples that are still pending may fail, and come again. Storm's timeout for them is 30 s.
 * Executors get as long to start.
 */
const unfinishedMs = 40_000;
/** What moves so soon after the last ticks is their effect. */
const afterTicksMs = 2000;
const wait = { kind: "wait" } as const;

export class EndDetector {
  readonly #bolts: readonly BoltOutline[];
  readonly #isSelfContained: boolean;
  readonly #tickEmits = new TickEmits(idleMs);
  #last: Activity | null = null;
  #counts = "";
  #movedMs = 0;
  /** Each spout's empty calls at the last movement, or when it was hurried. */
  #emptyCalls: readonly number[] = [];
  #isHurried = false;
  /** Trident's batches when a spout last emitted. All later ones are empty. */
  #batches: Activity["batches"] = [];
  /** When the last ticks were last seen on their way. Null means that the bolts have got more since. */
  #tickedMs: number | null = null;

  constructor(bolts: readonly BoltOutline[], isSelfContained: boolean) {
    this.#bolts = bolts;
    this.#isSelfContained = isSelfContained;
  }

  /** Takes each new count after `main` has returned. `isTicking`: the launcher is still sending last ticks. */
  observe(activity: Activity, nowMs: number, isTicking: boolean): Step {
    if (isTicking && this.#tickedMs !== null) this.#tickedMs = nowMs;
    const hasMoved = this.#notice(activity, nowMs, isTicking);
    if (hasMoved) return wait;
    const restMs = nowMs - this.#movedMs;
    // Trident's bolts ask for ticks only to forget old batches.
    const hasTicks = activity.batches.length === 0 && this.#bolts.some((bolt) => bolt.hasTicks);
    if (hasTicks && this.#tickedMs === null && !isTicking && restMs > idleMs && activity.startingTasks === 0) {
      this.#tickedMs = nowMs;
      return { kind: "ticks" };
    }
    const unfinished = this.#findUnfinished(activity, isTicking);
    if (unfinished !== null) return restMs > unfinishedMs ? giveUp(unfinishedMs, unfinished) : wait;
    if (this.#isAfterTicks(nowMs)) return wait;
    const calls = activity.emptyCalls.map((count, index) => count - (this.#emptyCalls[index] ?? 0));
    if (this.#isSelfContained && !hasTicks && !this.#isHurried) {
      this.#isHurried = true;
      this.#emptyCalls = activity.emptyCalls;
      return { kind: "hurry" };
    }
    if (this.#isHurried && calls.every((count) => count >= emptyCallsMin)) return exhausted;
    if (calls.includes(0)) return restMs > sourceMs ? giveUp(sourceMs, blockedSpout) : wait;
    return restMs > (activity.spoutEmits > 0 ? idleMs : sourceMs) ? idle : wait;
  }

  /** Returns true if data has moved since the last count. */
  #notice(activity: Activity, nowMs: number, isTicking: boolean): boolean {
    const { components, spoutEmits, startingTasks, emptyCalls, batches } = activity;
    const hasInput = spoutEmits !== this.#last?.spoutEmits || startingTasks !== this.#last.startingTasks;
    const hasChanged = JSON.stringify(components) !== JSON.stringify(this.#last?.components);
    const counts = JSON.stringify(this.#tickEmits.omitFrom(components, this.#bolts, nowMs));
    let hasWorked = counts !== this.#counts && !this.#isAfterTicks(nowMs);
    if (hasInput || hasWorked) this.#tickedMs = null;
    if (hasInput) this.#batches = batches;
    // The bolts behind a bolt that emits at each tick show work while the launcher empties their queues.
    if (isTicking) hasWorked = hasChanged && activity.inFlight > 0;
    // An aggregate emits a tuple even for an empty batch.
    if (batches.length > 0) hasWorked = hasChanged && this.#hasOpenBatch(activity);
    this.#last = activity;
    this.#counts = counts;
    // A call that has emitted resets the number only when it returns.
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
    if (this.#hasOpenBatch(activity)) return { en: "a batch is not committed", zh: "有一个 batch 还没有提交" };
    if (inFlight > 0 && batches.length === 0)
      return {
        en: `the bolts have yet to execute ${pluralize(inFlight, "tuple")}`,
        zh: `bolt 还有 ${inFlight} 个 tuple 没有处理完`,
      };
    if (isTicking) return { en: "a bolt has not finished its last tick", zh: "有一个 bolt 还没有处理完最后一个 tick" };
    if (pending > 0)
      return {
        en: `nobody has acked or failed ${pluralize(pending, "tuple")}`,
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
    en: `the run ends: all tuples are processed, and ${emptyCallsMin} calls of nextTuple gave no more`,
    zh: `运行结束：所有 tuple 都已处理完，再调用 ${emptyCallsMin} 次 nextTuple 也没有新的`,
  },
};

const idle: Ending = {
  kind: "end",
  isComplete: true,
  reason: {
    en: `the run ends: no data has moved for ${idleMs / 1000} s. For a longer run, let main sleep`,
    zh: `运行结束：已有 ${idleMs / 1000} 秒没有数据流动。要运行得更久，请在 main 里 sleep`,
  },
};

function giveUp(afterMs: number, { en, zh }: Text): Ending {
  const seconds = afterMs / 1000;
  const reason = {
    en: `the run ends after ${seconds} s without movement, although ${en}`,
    zh: `已有 ${seconds} 秒没有数据流动，运行结束，但是${zh}`,
  };
  return { kind: "end", isComplete: false, isTimeLimit: true, reason };
}
