/** Reports what `up` is waiting for, so that a long wait does not look like a hang. */
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, stretchTimeout } from "../../src/runtime/index.ts";
import type { PlanStep } from "../plan/actions.ts";

const periodMs = 10_000;

export class WaitReporter {
  readonly #runtime: Runtime;
  readonly #onWait: (what: Text, seconds: number) => void;
  /** The running steps, oldest first, by their English text. */
  readonly #running = new Map<string, Text>();

  constructor(runtime: Runtime, onWait: (what: Text, seconds: number) => void = () => {}) {
    this.#runtime = runtime;
    this.#onWait = onWait;
  }

  /** Until `work` ends, periodically reports the oldest running step, or `what` if there is none. */
  async watch<T>(what: Text, work: Promise<T>): Promise<T> {
    const { clock, timers } = this.#runtime;
    const startedMs = clock.monotonicMs();
    const timer = timers.every(stretchTimeout(timers, periodMs), () => {
      const [oldest = what] = this.#running.values();
      this.#onWait(oldest, Math.round((clock.monotonicMs() - startedMs) / 1000));
    });
    try {
      return await work;
    } finally {
      timer.cancel();
      this.#running.clear();
    }
  }

  track({ state, text }: PlanStep): void {
    if (state === "begin" || state === "progress") this.#running.set(text.en, text);
    else this.#running.delete(text.en);
  }
}
