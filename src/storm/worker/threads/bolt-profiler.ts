/**
 * Detects whether a bolt is CPU-bound. A prepared task cannot move to another thread without losing its state, so one
 * executor is started and timed while the tuples for the bolt's other executors wait.
 */

import { isStormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { FrameWriter } from "../../../platform/wire/tuple/index.ts";
import type { Clock } from "../../../runtime/index.ts";
import type { BoltExecutor } from "../../executor/index.ts";
import type { TaskHook } from "../../topology/index.ts";
import { isCpuBound, isLikelyCpuBound } from "./layout.ts";

/** The number of input and output tuples that are checked for serializability. */
const samplesMax = 256;

export class BoltProfiler {
  /** Resolves with true if the bolt is CPU-bound. */
  readonly verdict: Promise<boolean>;
  readonly #probe: BoltExecutor;
  readonly #clock: Clock;
  readonly #timesMs: number[] = [];
  readonly #samples: (readonly unknown[])[] = [];
  readonly #resolve: (computes: boolean) => void;
  #listens = false;

  /** `probe` is the executor to time, and must already be prepared. */
  constructor(probe: BoltExecutor, clock: Clock) {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.verdict = promise;
    this.#resolve = resolve;
    this.#probe = probe;
    this.#clock = clock;
    probe.timed = (limit) => this.#step(limit);
  }

  /** The reason why a sampled tuple cannot be sent between threads, or null if all can. */
  get refusal(): Text | null {
    const writer = new FrameWriter({ topology: 0, session: 0, sender: 0 });
    const header = { targetTask: 0, sourceTask: 0, stream: 0, rootHi: 0, rootLo: 0, edgeHi: 0, edgeLo: 0, more: null };
    try {
      for (const values of this.#samples) writer.append({ ...header, values });
      return null;
    } catch (thrown) {
      if (!isStormLabError(thrown, "SL-TUPLE-VALUE")) throw thrown;
      return thrown.messages.what;
    }
  }

  /** Stops profiling. Without enough evidence, the bolt is considered not CPU-bound. */
  end(): void {
    this.#probe.timed = null;
    if (this.#listens) for (const { outputs, context } of this.#probe.tasks) outputs.setHooks(context.hooks);
    this.#resolve(isCpuBound(this.#timesMs, true) === true);
  }

  #step(limit: number): boolean {
    const probe = this.#probe;
    let done = 0;
    for (
      let tuple = probe.queue.first;
      tuple !== undefined && done < limit && probe.timed !== null;
      tuple = probe.queue.first
    ) {
      const startMs = this.#clock.monotonicMs();
      if (!probe.step(1)) break;
      done++;
      if (tuple.stream.system) continue;
      this.#timesMs.push(this.#clock.monotonicMs() - startMs);
      this.#keep(tuple.values);
      const verdict = isCpuBound(this.#timesMs);
      if (verdict === false || (verdict === true && this.#listens)) this.end();
      else if (!this.#listens && (verdict === true || isLikelyCpuBound(this.#timesMs))) this.#listen();
    }
    return done > 0;
  }

  /** Adds a hook that samples emits. Fast bolts never get it, because it permanently deoptimizes V8's emit path. */
  #listen(): void {
    const listener: TaskHook = { emit: ({ values }) => this.#keep(values) };
    for (const { outputs, context } of this.#probe.tasks) outputs.setHooks([...context.hooks, listener]);
    this.#listens = true;
  }

  #keep(values: readonly unknown[]): void {
    if (this.#samples.length < samplesMax) this.#samples.push(values);
  }
}
