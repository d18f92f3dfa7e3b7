/**
 * Runs one turn of a worker. The executors step one after the other, spouts first and then by depth,
 * until there is nothing to do or I/O has to be served. Then the tuples for other workers are sent.
 */
import type { Clock } from "../../runtime/index.ts";
import type { AckBatcher } from "./ack-batcher.ts";
import type { BoltExecutor, SpoutExecutor } from "./executor.ts";
import type { RemoteOutlet } from "./outputs.ts";

/** The maximum number of tuples that an executor takes in one step. */
const stepTuplesMax = 1024;
/** A turn ends after this time, or after this number of steps, to serve I/O. */
const turnMsMax = 2;
const turnStepsMax = 64;
/**
 * The maximum time of a turn that has tuples for other workers. These wait for the end of the turn.
 * With a longer turn and a limit on pending tuples, workers would take turns instead of working together.
 * Shorter turns make more frames, and each frame costs some 20 µs.
 */
const sendingTurnMsMax = 0.5;
/**
 * The maximum number of times that executors go on between two turns.
 * Their time is limited too, but that limit does not work when a test's clock stands still.
 */
const resumesMax = 4096;

export interface TurnSchedulerOptions {
  readonly clock: Clock;
  readonly acks: AckBatcher;
  readonly spouts: readonly SpoutExecutor[];
  /** In the order of their depth. */
  readonly bolts: readonly BoltExecutor[];
  /** The executors of ackers and event loggers. */
  readonly systemBolts: readonly BoltExecutor[];
  readonly remote: Pick<RemoteOutlet, "sending" | "flush">;
  /** True means that slow executors take fewer tuples in a step, so that their output leaves soon. Default false. */
  readonly keepsStepsShort?: boolean;
}

export class TurnScheduler {
  /** The time when the current step began. Reading the clock for every root would cost too much. */
  stepMs = 0;
  readonly #options: TurnSchedulerOptions;
  #busyMs = 0;
  /** The number of resumes since the last turn. */
  #resumes = 0;
  #ended = false;
  #stepTuples: number;

  constructor(options: TurnSchedulerOptions) {
    this.#options = options;
    this.#stepTuples = options.keepsStepsShort === true ? 1 : stepTuplesMax;
  }

  /** Returns true if there is more to do at once. */
  take(): boolean {
    const { clock, remote } = this.#options;
    const startMs = clock.monotonicMs();
    if (this.#resumes > 0) this.#busyMs += startMs - this.stepMs;
    this.#resumes = 0;
    this.stepMs = startMs;
    let progress = true;
    for (let steps = 0; progress && steps < turnStepsMax && !this.#ended; steps++) {
      const beforeMs = this.stepMs;
      progress = this.#stepAll();
      this.stepMs = clock.monotonicMs();
      if (progress && this.#options.keepsStepsShort === true) this.#adaptStepSize(this.stepMs - beforeMs);
      if (this.stepMs - startMs >= (remote.sending ? sendingTurnMsMax : turnMsMax)) break;
    }
    remote.flush();
    this.#busyMs += this.stepMs - startMs;
    return progress && !this.#ended;
  }

  /**
   * Called when an asynchronous bolt has answered. If its next tuple waited for the next turn, each tuple would cost
   * a turn. But I/O must be served as often as after a turn.
   */
  resume(executor: Pick<BoltExecutor, "step">): void {
    if (this.#ended || this.#resumes++ >= resumesMax) return;
    if (this.#options.clock.monotonicMs() - this.stepMs < turnMsMax) executor.step(stepTuplesMax);
  }

  /** No executor steps any more, in this turn or a later one. */
  end(): void {
    this.#ended = true;
  }

  /** Returns the time that turns have taken since the last call. */
  takeBusyMs(): number {
    const busyMs = this.#busyMs;
    this.#busyMs = 0;
    return busyMs;
  }

  /** A step grows slowly, since a short one may only have had few tuples. */
  #adaptStepSize(tookMs: number): void {
    const fitting = Math.floor((this.#stepTuples * turnMsMax) / Math.max(tookMs, Number.EPSILON));
    this.#stepTuples = Math.max(1, Math.min(fitting, this.#stepTuples + 1, stepTuplesMax));
  }

  #stepAll(): boolean {
    const { spouts, bolts, systemBolts, acks } = this.#options;
    let progress = false;
    for (let i = 0; i < spouts.length && !this.#ended; i++) {
      if ((spouts[i] as SpoutExecutor).enter(stepTuplesMax)) progress = true;
    }
    for (let i = 0; i < bolts.length && !this.#ended; i++) {
      const bolt = bolts[i] as BoltExecutor;
      // Most of a thousand executors have nothing to do, and entering one costs more than looking at its queue.
      if (bolt.queue.size > 0 && bolt.enter(this.#stepTuples)) progress = true;
    }
    acks.flush();
    for (let i = 0; i < systemBolts.length; i++)
      if ((systemBolts[i] as BoltExecutor).step(stepTuplesMax)) progress = true;
    return progress;
  }
}
