/** Counts how often the messages of a run have failed, so that a runner can abort the run. This code is pure. */
import type { TaskEvent } from "./runner.ts";

export class FailureCounts {
  /** The highest failure count of any message, excluding injected failures. */
  greatest = 0;
  /** The counts by task and message id. Messages that share an id also share their failures. */
  readonly #ids = new Map<string, { pending: number; messages: number; failures: number }>();

  add(event: TaskEvent): void {
    if (!("messageId" in event) || event.messageId === null) return;
    const key = `${event.task} ${event.messageId}`;
    const counts = this.#ids.get(key) ?? { pending: 0, messages: 1, failures: 0 };
    this.#ids.set(key, counts);
    counts.pending += event.kind === "emit" ? 1 : -1;
    counts.messages = Math.max(counts.messages, counts.pending);
    if (event.kind === "spout-fail" && event.isForced !== true)
      this.greatest = Math.max(this.greatest, Math.ceil(++counts.failures / counts.messages));
  }
}
