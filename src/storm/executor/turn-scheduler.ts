/**
 * Runs one turn of a worker. The executors step one after the other, spouts first and then by depth,
 * until there is nothing to do or I/O has to be served. Then the tuples for other workers are sent.
 */
import type { Clock } from "../../runtime/index.ts";
import type { AckBatcher } from "./ack-batcher.ts";
import type { BoltExecutor, Executor, SpoutExecutor } from "./executor.ts";
import type { RemoteOutlet } from "./outputs.ts";

/** The maximum number of tuples that an executor takes in one step. */
const stepTuplesMax = 1024;
/** A turn ends after this time, or after this number of steps, to serve I/O. */
const turnMsMax = 2;
const turnStepsMax = 64;
/**
 * The maximum duration of a turn that has tuples for other workers, which are sent only when the turn ends. With longer
 * turns and a limit on pending tuples, workers would alternate instead of running in parallel. Shorter turns produce
 * more frames, which cost about 20 µs each.
 */
const sendingTurnMsMax = 0.5;
/**
 * The maximum number of executor resumes between two turns. There is also a time limit, but it has no effect while a
 * test's clock is frozen.
 */
const resumesMax = 4096;
/**
 * A whole step of a component that blocks in each call would hold up the worker's heartbeats for minutes. So an
 * executor gets only this long in the first steps, and in those that follow a longer one. Others don't read the clock.
 */
const slowStepMs = 100;
const limitedStepsMax = 64;

export interface TurnSchedulerOptions {
  readonly clock: Clock;
  readonly acks: AckBatcher;
  readonly spouts: readonly SpoutExecutor[];
  /** Ordered by depth. */
  readonly bolts: readonly BoltExecutor[];
  /** The executors of ackers and event loggers. */
  readonly systemBolts: readonly BoltExecutor[];
  readonly remote: Pick<RemoteOutlet, "sending" | "flush">;
  /** True if slow executors take fewer tuples in a step, so that their output is sent promptly. Default false. */
  readonly keepsStepsShort?: boolean;
}

export class TurnScheduler {
  /** The time when the current step began. Reading the clock for every root would cost too much. */
  stepMs = 0;
  readonly #options: TurnSchedulerOptions;
  #busyMs = 0;
  #asyncMs = 0;
  /** The number of resumes since the last turn. */
  #resumes = 0;
  #ended = false;
  #stepTuples: number;
  /** How many more steps have a time limit. */
  #limitedSteps = limitedStepsMax;

  constructor(options: TurnSchedulerOptions) {
    this.#options = options;
    this.#stepTuples = options.keepsStepsShort === true ? 1 : stepTuplesMax;
  }

  /** Runs a turn. Returns true if more work is ready. */
  take(): boolean {
    const { clock, remote } = this.#options;
    const startMs = clock.monotonicMs();
    if (this.#resumes > 0) this.#asyncMs += startMs - this.stepMs;
    this.#resumes = 0;
    this.stepMs = startMs;
    let progress = true;
    for (let steps = 0; progress && steps < turnStepsMax && !this.#ended; steps++) {
      const beforeMs = this.stepMs;
      progress = this.#stepAll();
      this.stepMs = clock.monotonicMs();
      if (this.stepMs - beforeMs > slowStepMs) this.#limitedSteps = limitedStepsMax;
      else if (progress && this.#limitedSteps > 0) this.#limitedSteps--;
      if (progress && this.#options.keepsStepsShort === true) this.#adaptStepSize(this.stepMs - beforeMs);
      if (this.stepMs - startMs >= (remote.sending ? sendingTurnMsMax : turnMsMax)) break;
    }
    remote.flush();
    this.#busyMs += this.stepMs - startMs;
    return progress && !this.#ended;
  }

  /**
   * Resumes a bolt as soon as its asynchronous call settles, because otherwise each tuple would take a whole turn. It
   * still yields to I/O as often as a turn does.
   */
  resume(executor: Pick<BoltExecutor, "step">): void {
    if (this.#ended || this.#resumes++ >= resumesMax) return;
    const { clock } = this.#options;
    const startMs = clock.monotonicMs();
    if (startMs - this.stepMs >= turnMsMax) return;
    executor.step(stepTuplesMax);
    // A call may block without using the processor. Timing it is worth a clock read only while steps are slow.
    if (this.#limitedSteps === 0) return;
    const tookMs = clock.monotonicMs() - startMs;
    this.#busyMs += tookMs;
    this.#asyncMs -= tookMs;
  }

  /** Stops scheduling executors, including in the current turn. */
  end(): void {
    this.#ended = true;
  }

  /**
   * Returns the time that executors have taken since the last call. Between turns, an asynchronous call may have been
   * working or waiting, so that time counts only as far as `cpuMs`, the CPU time of the same period, explains it.
   */
  takeBusyMs(cpuMs = Infinity): number {
    const busyMs = Math.max(this.#busyMs, Math.min(this.#busyMs + this.#asyncMs, cpuMs));
    this.#busyMs = 0;
    this.#asyncMs = 0;
    return busyMs;
  }

  /**
   * Adjusts the number of tuples per step so that a step fits into a turn. It grows by at most one at a time, because
   * the last step may have been fast only because few tuples were queued.
   */
  #adaptStepSize(tookMs: number): void {
    const fitting = Math.floor((this.#stepTuples * turnMsMax) / Math.max(tookMs, Number.EPSILON));
    this.#stepTuples = Math.max(1, Math.min(fitting, this.#stepTuples + 1, stepTuplesMax));
  }

  #enter(executor: Executor, limit: number): boolean {
    return this.#limitedSteps > 0 ? executor.enterFor(limit, slowStepMs) : executor.enter(limit);
  }

  #stepAll(): boolean {
    const { spouts, bolts, systemBolts, acks } = this.#options;
    let progress = false;
    for (let i = 0; i < spouts.length && !this.#ended; i++) {
      if (this.#enter(spouts[i] as SpoutExecutor, stepTuplesMax)) progress = true;
    }
    for (let i = 0; i < bolts.length && !this.#ended; i++) {
      const bolt = bolts[i] as BoltExecutor;
      // Check the queue first: in a large topology most executors are idle, and entering one is more expensive.
      if (bolt.queue.size > 0 && this.#enter(bolt, this.#stepTuples)) progress = true;
    }
    acks.flush();
    for (let i = 0; i < systemBolts.length; i++)
      if ((systemBolts[i] as BoltExecutor).step(stepTuplesMax)) progress = true;
    return progress;
  }
}
