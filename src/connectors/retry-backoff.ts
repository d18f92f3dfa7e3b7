/**
 * Delays the replays of a record that keeps failing. Source of the delays:
 * the default retry service of storm-kafka-client 2.8.3.
 */
import type { Timer, Timers } from "../runtime/index.ts";

const basePeriodMs = 2;
const delayMsMax = 10_000;

/** Schedules retries with one timer per record. The spout's limit on unacked records bounds the number of timers. */
export class RetryBackoff {
  private readonly timers: Timers;
  private readonly waiting = new Set<Timer>();

  constructor(timers: Timers) {
    this.timers = timers;
  }

  get isEmpty(): boolean {
    return this.waiting.size === 0;
  }

  /**
   * Calls `retry` at once after the first failure. Then the delays are 4 ms, 8 ms, 16 ms and so on, up to ten seconds.
   */
  schedule(failures: number, retry: () => void): void {
    if (failures <= 1) {
      retry();
      return;
    }
    const timer = this.timers.after(Math.min(basePeriodMs * 2 ** (failures - 1), delayMsMax), () => {
      this.waiting.delete(timer);
      retry();
    });
    this.waiting.add(timer);
  }

  cancel(): void {
    for (const timer of this.waiting) timer.cancel();
    this.waiting.clear();
  }
}
