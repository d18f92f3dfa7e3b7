/**
 * Detects whether a worker is idle. At the end of a local run, it also flushes the tuples that components are
 * buffering, and sends the last ticks.
 */

import { findMin } from "../../platform/base/index.ts";
import type { AckBatcher } from "./ack-batcher.ts";
import type { BoltExecutor, Executor, SpoutExecutor } from "./executor.ts";
import { LastTicks } from "./last-ticks.ts";
import { computeDepths, type TopologyPlan } from "./plan.ts";
import { runInTaskScope } from "./task-scope.ts";

export interface IdleCheckOptions {
  readonly plan: TopologyPlan;
  readonly acks: AckBatcher;
  readonly spouts: readonly SpoutExecutor[];
  readonly bolts: readonly BoltExecutor[];
  readonly systemBolts: readonly BoltExecutor[];
}

export class IdleCheck {
  readonly #options: IdleCheckOptions;
  readonly #lastTicks: LastTicks;
  #depths: ReadonlyMap<string, number> | null = null;

  constructor(options: IdleCheckOptions) {
    this.#options = options;
    this.#lastTicks = new LastTicks(options.plan);
  }

  /** True if nothing is queued or pending, and every spout task says that it is exhausted. */
  get quiet(): boolean {
    return this.#checkAll((executor) => executor.quiet);
  }

  /** True if no tuples are being processed, although components may be buffering some. */
  get isAtRest(): boolean {
    return this.#checkAll((executor) => executor.isAtRest);
  }

  /** The smallest depth (distance from the spouts) of a component that buffers tuples, or null if there is none. */
  get keptAt(): number | null {
    const keeping = this.#listComponents().filter((executor) => executor.kept > 0);
    return keeping.length === 0 ? null : findMin(keeping.map((executor) => this.#getDepth(executor)));
  }

  /** Tells the components at this depth that no further tuples will come. */
  releaseHeld(depth: number): void {
    for (const executor of this.#listComponents())
      if (this.#getDepth(executor) === depth)
        for (const { context } of executor.tasks) {
          // Run in the task's scope, so that output printed by the final windows is attributed to the task.
          const scope = { componentId: context.thisComponentId, taskIds: [context.thisTaskId] };
          runInTaskScope(scope, () => context.holder?.releaseHeld());
        }
  }

  /** The smallest depth (distance from the spouts) of a bolt that needs a final tick, or null if there is none. */
  get tickAt(): number | null {
    const due = this.#listDue();
    return due.length === 0 ? null : findMin(due.map((bolt) => this.#getDepth(bolt)));
  }

  /** True if a bolt whose last tick is due has unacked inputs, so that spouts may be waiting for that tick. */
  get waitsForTick(): boolean {
    return this.#listDue().some((bolt) => this.#lastTicks.hasOpenInputs(bolt));
  }

  /** Sends the last ticks that are due at this depth. A second call sends nothing. */
  sendLastTicks(depth: number): void {
    for (const bolt of this.#listDue()) if (this.#getDepth(bolt) === depth) this.#lastTicks.send(bolt);
  }

  #listDue(): readonly BoltExecutor[] {
    return this.#options.bolts.filter((bolt) => this.#lastTicks.isDue(bolt));
  }

  /** Includes spouts, because Trident's coordinator spout also buffers tuples for windows. */
  #listComponents(): readonly Executor[] {
    return [...this.#options.spouts, ...this.#options.bolts];
  }

  #checkAll(isStill: (executor: Executor) => boolean): boolean {
    const { acks, spouts, bolts, systemBolts } = this.#options;
    return !acks.pending && spouts.every(isStill) && bolts.every(isStill) && systemBolts.every(isStill);
  }

  #getDepth({ componentId }: Executor): number {
    this.#depths ??= computeDepths(this.#options.plan);
    return this.#depths.get(componentId) ?? 0;
  }
}
