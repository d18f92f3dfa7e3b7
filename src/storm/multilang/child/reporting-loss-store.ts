/**
 * Reports a subprocess component's total of late tuples as an error, because it cannot record losses through its
 * worker, which may be Apache Storm's. Spouts report deleted records themselves, with their offsets.
 */
import type { TaskSystem } from "../../executor/index.ts";
import { type Loss, lateTuplesError, MemoryLossStore } from "../../topology/index.ts";

/** Storm throttles frequent errors; see `topology.error.throttle.interval.secs`. */
const reportMs = 10_000;

export class ReportingLossStore extends MemoryLossStore {
  readonly #system: Pick<TaskSystem, "runtime" | "reportError">;
  #dueMs = 0;
  #isScheduled = false;

  constructor(system: Pick<TaskSystem, "runtime" | "reportError">) {
    super();
    this.#system = system;
  }

  override async setLoss(key: string, loss: Loss): Promise<void> {
    await super.setLoss(key, loss);
    if (loss.kind !== "late-tuples" || this.#isScheduled) return;
    const { clock, timers } = this.#system.runtime;
    this.#isScheduled = true;
    timers.after(Math.max(0, this.#dueMs - clock.monotonicMs()), () => {
      this.#isScheduled = false;
      this.#dueMs = clock.monotonicMs() + reportMs;
      const late = [...this.losses.values()].filter(({ kind }) => kind === loss.kind);
      this.#system.reportError(lateTuplesError({ ...loss, count: late.reduce((sum, { count }) => sum + count, 0) }));
    });
  }
}
