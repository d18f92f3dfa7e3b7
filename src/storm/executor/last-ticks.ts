/** Sends a final tick to each bolt that uses ticks at the end of a local run, so that it emits its buffered results. */
import { findCycles } from "../topology/index.ts";
import type { BoltExecutor } from "./executor.ts";
import { getComponent, type TopologyPlan } from "./plan.ts";

export class LastTicks {
  readonly #plan: TopologyPlan;
  /** The number of inputs that each bolt had executed at its last tick. */
  readonly #executedAtTick = new Map<BoltExecutor, number>();
  #onCycle: ReadonlySet<string> | null = null;

  constructor(plan: TopologyPlan) {
    this.#plan = plan;
  }

  /**
   * Returns true if the bolt needs a final tick. A bolt that receives more input afterwards needs another, unless it is
   * on a cycle, where the ticks might never end.
   */
  isDue(bolt: BoltExecutor): boolean {
    if (this.#getSeconds(bolt) === null) return false;
    const executed = this.#executedAtTick.get(bolt);
    if (executed === undefined) return true;
    this.#onCycle ??= new Set(findCycles([...this.#plan.components.values()]).flat());
    return this.#countInputs(bolt).executed > executed && !this.#onCycle.has(bolt.componentId);
  }

  /** Returns true if the bolt has inputs that it has neither acked nor failed. It may be waiting for a tick. */
  hasOpenInputs(bolt: BoltExecutor): boolean {
    const { executed, settled } = this.#countInputs(bolt);
    return settled < executed;
  }

  send(bolt: BoltExecutor): void {
    const executed = this.#countInputs(bolt).executed;
    this.#executedAtTick.set(bolt, executed);
    bolt.tick(this.#plan.tick, this.#getSeconds(bolt) as number);
    // Suppress needless periodic ticks, because their output would make downstream bolts due for another last tick.
    bolt.needsTick = () => this.hasOpenInputs(bolt) || this.#countInputs(bolt).executed > executed;
  }

  #getSeconds({ taskIds }: BoltExecutor): number | null {
    const seconds = getComponent(this.#plan, taskIds[0] as number).conf["topology.tick.tuple.freq.secs"];
    return typeof seconds === "number" ? seconds : null;
  }

  /** Excludes ticks and checkpoint markers, whose stream ids begin with `__` and `$`. */
  #countInputs({ tasks }: BoltExecutor): { executed: number; settled: number } {
    const counts = { executed: 0, settled: 0 };
    for (const { index, system, streamId } of this.#plan.streams) {
      if (system || streamId.startsWith("$")) continue;
      for (const { inputs } of tasks) {
        counts.executed += inputs[index]?.executed ?? 0;
        counts.settled += (inputs[index]?.acked ?? 0) + (inputs[index]?.failed ?? 0);
      }
    }
    return counts;
  }
}
