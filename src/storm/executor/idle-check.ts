/**
 * Finds out whether anything in a worker still moves.
 * At the end of a local run, it makes components release the tuples that they hold, and sends the last ticks.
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

  /** True means that nothing is queued or pending, and every spout task says that it is exhausted. */
  get quiet(): boolean {
    return this.#checkAll((executor) => executor.quiet);
  }

  /** True means that nothing moves, though components may hold tuples until others come. */
  get resting(): boolean {
    return this.#checkAll((executor) => executor.resting);
  }

  /** The lowest depth of a component that holds tuples until others come. Null means that there is none. */
  get keptAt(): number | null {
    const keeping = this.#listComponents().filter((executor) => executor.kept > 0);
    return keeping.length === 0 ? null : findMin(keeping.map((executor) => this.#getDepth(executor)));
  }

  /** Tells the components at this depth that no further tuples will come. */
  releaseHeld(depth: number): void {
    for (const executor of this.#listComponents())
      if (this.#getDepth(executor) === depth)
        for (const { context } of executor.tasks) {
          // What the last windows print belongs to their task.
          const scope = { componentId: context.thisComponentId, taskIds: [context.thisTaskId] };
          runInTaskScope(scope, () => context.holder?.releaseHeld());
        }
  }

  /** The lowest depth of a bolt whose last tick is due. Null means that there is none. */
  get tickAt(): number | null {
    const due = this.#listDue();
    return due.length === 0 ? null : findMin(due.map((bolt) => this.#getDepth(bolt)));
  }

  /** True means that such a bolt has inputs that it has not acked, so their spouts may wait for that tick. */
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

  /** A spout can hold tuples too: Trident's coordinator does so for the windows of its batches. */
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
