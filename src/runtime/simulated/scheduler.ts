/**
 * Advances virtual time. There are two kinds of events. World events (a segment arrives, a disk operation completes)
 * run no process code. A turn runs one callback of a process, and then lets all promises settle.
 */

import { defineError } from "../../platform/base/index.ts";
import { repeatSettled } from "../real/settle.ts";
import { EventHeap, type SimulatedEvent } from "./event-heap.ts";

/** This many events in one microsecond indicate an infinite loop. */
const eventsAtOneTime = 1_000_000;

export class Scheduler {
  /** Fractional microseconds since the simulation began. */
  nowUs = 0;
  /** Events that happened so far. */
  events = 0;
  /** Called between turns. The simulation is paused while the returned promise is pending. */
  hold: (() => Promise<void> | null) | null = null;
  readonly #heap = new EventHeap();
  #running = false;
  #atOneTime = 0;
  #failure: Error | null = null;

  /** Schedules a world event, which must not run process code. */
  at(timeUs: number, run: () => void): SimulatedEvent {
    return this.#heap.add(Math.max(timeUs, this.nowUs), false, run);
  }

  /** Schedules a turn of a process. */
  turnAt(timeUs: number, run: () => void): SimulatedEvent {
    return this.#heap.add(Math.max(timeUs, this.nowUs), true, run);
  }

  cancel(event: SimulatedEvent): void {
    this.#heap.cancel(event);
  }

  /** Ends the current run with this error; the first one wins. */
  fail(error: Error): void {
    this.#failure ??= error;
  }

  /**
   * Runs events until `done` returns true or the next event is after `untilUs`. `done` is called after each turn, once
   * all promises have settled. Rejects with the error passed to `fail`.
   */
  run(untilUs: number, done: () => boolean): Promise<void> {
    if (this.#running) throw alreadyRunningError();
    this.#running = true;
    return new Promise((resolve, reject) => {
      const next = (): boolean => {
        const held = this.hold?.() ?? null;
        if (held !== null) {
          held.then(() => repeatSettled(next), reject);
          return false;
        }
        try {
          if (this.#failure === null && !done() && this.#advance(untilUs)) return true;
        } catch (thrown) {
          this.fail(thrown instanceof Error ? thrown : new Error(String(thrown)));
        }
        this.#running = false;
        const failure = this.#failure;
        this.#failure = null;
        if (failure === null) resolve();
        else reject(failure);
        return false;
      };
      repeatSettled(next);
    });
  }

  /** Runs events up to and including the next turn. Returns false if there is no turn before `untilUs`. */
  #advance(untilUs: number): boolean {
    for (;;) {
      const next = this.#heap.peek();
      if (next === undefined || next.timeUs > untilUs) {
        if (untilUs !== Number.POSITIVE_INFINITY) this.nowUs = Math.max(this.nowUs, untilUs);
        return false;
      }
      this.#heap.pop();
      this.events++;
      if (next.timeUs > this.nowUs) this.#atOneTime = 0;
      else if (++this.#atOneTime > eventsAtOneTime) throw runawayError(next.timeUs);
      this.nowUs = next.timeUs;
      const run = next.run!;
      next.run = null;
      run();
      if (next.turn) return true;
    }
  }
}

const alreadyRunningError = defineError({
  code: "SL-SIM-RUNNING",
  meaning: {
    en: "The simulated world was started again while it was running.",
    zh: "模拟世界在运行期间被再次启动。",
  },
  hint: { en: "Await each call before the next one.", zh: "每次调用都先 await，再进行下一次" },
  describe: () => ({
    what: { en: "The simulated world is already running.", zh: "模拟世界已经在运行" },
    why: {
      en: "run, until or finish was called before an earlier call had completed.",
      zh: "上一次调用还没结束，就又调用了 run、until 或 finish",
    },
  }),
});

const runawayError = defineError({
  code: "SL-SIM-RUNAWAY",
  meaning: {
    en: "A process in the simulated world is looping without advancing virtual time.",
    zh: "模拟世界里有进程陷入循环，虚拟时间无法前进。",
  },
  hint: {
    en: "Check the timeline for this seed to find the process that is looping.",
    zh: "在这个随机种子的时间线里找出不断重复的进程",
  },
  describe: (timeUs: number) => ({
    what: {
      en: `More than ${eventsAtOneTime} events happened at ${timeUs / 1000} ms of virtual time.`,
      zh: `在虚拟时间 ${timeUs / 1000} ms 发生了超过 ${eventsAtOneTime} 个事件`,
    },
    why: { en: "Some code keeps scheduling events without any delay.", zh: "有代码在不断安排没有延迟的事件" },
  }),
});
