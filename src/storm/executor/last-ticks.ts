/**
 * At the end of a local run, a bolt that has asked for ticks gets a last one, so that it gives the results
 * that it has gathered.
 */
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
   * A bolt that gets more input after its last tick, such as a replay, needs another one.
   * On a cycle that might never end.
   */
  isDue(bolt: BoltExecutor): boolean {
    if (this.#getSeconds(bolt) === null) return false;
    const executed = this.#executedAtTick.get(bolt);
    if (executed === undefined) return true;
    this.#onCycle ??= new Set(findCycles([...this.#plan.components.values()]).flat());
    return this.#countInputs(bolt).executed > executed && !this.#onCycle.has(bolt.componentId);
  }

  /** Returns true if the bolt has inputs that it has neither acked nor failed. It may do so at its next tick. */
  hasOpenInputs(bolt: BoltExecutor): boolean {
    const { executed, settled } = this.#countInputs(bolt);
    return settled < executed;
  }

  send(bolt: BoltExecutor): void {
    const executed = this.#countInputs(bolt).executed;
    this.#executedAtTick.set(bolt, executed);
    bolt.tick(this.#plan.tick, this.#getSeconds(bolt) as number);
    // What the bolt emits at a further tick would make the bolts behind it due again.
    bolt.needsTick = () => this.hasOpenInputs(bolt) || this.#countInputs(bolt).executed > executed;
  }

  #getSeconds({ taskIds }: BoltExecutor): number | null {
    const seconds = getComponent(this.#plan, taskIds[0] as number).conf["topology.tick.tuple.freq.secs"];
    return typeof seconds === "number" ? seconds : null;
  }

  /** Ticks and the markers of checkpoints bring no data. The ids of their streams begin with `__` and `$`. */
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
