/** A bounded FIFO queue of requests that wait for a connection. A request can also time out or be cancelled. */

import type { ClientRequest } from "../../platform/wire/zookeeper/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { LiveSession } from "./live-session.ts";
import type { Outcome } from "./session-adapter.ts";

export interface QueuedRequest {
  readonly request: ClientRequest;
  /** Only this session may send the request. Null allows any. */
  readonly owner: LiveSession | null;
  /** The monotonic time by which the request must be sent. */
  readonly deadlineMs: number;
  readonly received: ((outcome: Outcome<ClientRequest>) => void) | undefined;
  readonly resolve: (outcome: Outcome<ClientRequest>) => void;
  readonly reject: (error: Error) => void;
  /** True once the request has completed or been cancelled. */
  settled: boolean;
  /** Called once the request is settled, to release what was set up for it. */
  forget: (() => void) | null;
}

export class RequestQueue {
  readonly #runtime: Runtime;
  readonly #max: number;
  readonly #late: (pending: QueuedRequest) => void;
  #items: QueuedRequest[] = [];
  #from = 0;
  #deadlineTimer: Timer | null = null;

  /** `late` is called for each request that was removed because its deadline has passed. */
  constructor(runtime: Runtime, max: number, late: (pending: QueuedRequest) => void) {
    this.#runtime = runtime;
    this.#max = max;
    this.#late = late;
  }

  get size(): number {
    return this.#items.length - this.#from;
  }

  /** Returns false when the queue is full. */
  push(pending: QueuedRequest): boolean {
    if (this.size >= this.#max) return false;
    this.#items.push(pending);
    this.#armDeadlineTimer();
    return true;
  }

  /** Puts back requests that were sent but got no response. They bypass the size limit, having been admitted before. */
  requeue(returned: readonly QueuedRequest[]): void {
    this.#items = [...returned, ...this.#items.slice(this.#from)];
    this.#from = 0;
    this.#armDeadlineTimer();
  }

  shift(): QueuedRequest | null {
    while (this.#from < this.#items.length) {
      const pending = this.#items[this.#from] as QueuedRequest;
      this.#from++;
      if (this.#from >= compactAt) {
        this.#items = this.#items.slice(this.#from);
        this.#from = 0;
      }
      if (!pending.settled) return pending;
    }
    this.#items = [];
    this.#from = 0;
    return null;
  }

  /** Removes and returns the requests that `leaves` selects. */
  take(leaves: (pending: QueuedRequest) => boolean): QueuedRequest[] {
    const all = this.#items.slice(this.#from);
    this.#items = all.filter((pending) => !leaves(pending));
    this.#from = 0;
    return all.filter(leaves);
  }

  /** A single timer for the first request is enough, because the deadlines are in ascending order. */
  #armDeadlineTimer(): void {
    const first = this.#items[this.#from];
    if (this.#deadlineTimer !== null || first === undefined) return;
    const nowMs = this.#runtime.clock.monotonicMs();
    this.#deadlineTimer = this.#runtime.timers.after(Math.max(0, first.deadlineMs - nowMs), () => {
      this.#deadlineTimer = null;
      const atMs = this.#runtime.clock.monotonicMs();
      for (const pending of this.take(({ deadlineMs }) => deadlineMs <= atMs)) this.#late(pending);
      this.#armDeadlineTimer();
    });
  }

  close(): void {
    this.#deadlineTimer?.cancel();
  }
}

const compactAt = 1024;
