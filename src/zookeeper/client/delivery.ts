/**
 * Delivers replies and watch events to user code in the order in which the server sent them.
 *
 * A reply resolves a promise, so the code that awaits it runs some microtasks later. An event calls its handler
 * directly, and could overtake an earlier reply. An event is therefore delayed until the code awaiting earlier replies
 * has run. Later replies and events queue up behind it.
 */
import type { Timers } from "../../runtime/index.ts";

export class Delivery {
  readonly #timers: Timers;
  #held: { readonly event: boolean; readonly deliver: () => void }[] = [];
  #repliesInThisTurn = false;
  #turnEnds = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  deliverReply(deliver: () => void): void {
    if (this.#held.length > 0) this.#held.push({ event: false, deliver });
    else this.#runReply(deliver);
  }

  deliverEvent(deliver: () => void): void {
    if (this.#held.length > 0 || this.#repliesInThisTurn) this.#held.push({ event: true, deliver });
    else deliver();
  }

  #runReply(deliver: () => void): void {
    this.#repliesInThisTurn = true;
    if (!this.#turnEnds) {
      this.#turnEnds = true;
      this.#timers.soon(() => this.#scheduleNextTurn());
    }
    deliver();
  }

  #scheduleNextTurn(): void {
    this.#turnEnds = false;
    this.#repliesInThisTurn = false;
    while (this.#held.length > 0) {
      const first = this.#held[0];
      if (first === undefined || (first.event && this.#repliesInThisTurn)) return;
      this.#held.shift();
      if (first.event) first.deliver();
      else this.#runReply(first.deliver);
    }
  }
}
