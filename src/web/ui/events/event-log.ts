/** Numbers the events and keeps the latest, for listeners and for reconnecting clients that need to catch up. */
import type { Clock } from "../../../runtime/index.ts";
import type { ComponentNameCache, UiClusterEvent } from "../../../storm/client/index.ts";
import { keepFirstEvents } from "../../../storm/client/ui-snapshot.ts";

export type NewEvent = Omit<UiClusterEvent, "seq" | "atMs">;

/** The number of events to keep, which covers about an hour in a busy classroom. */
const keptMax = 10_000;

export class EventLog {
  readonly #clock: Clock;
  readonly #keptMax: number;
  readonly #names: ComponentNameCache | undefined;
  #events: UiClusterEvent[] = [];
  #lastSeq = 0;
  readonly #listeners = new Set<(event: UiClusterEvent) => void>();

  constructor(clock: Clock, kept = keptMax, names?: ComponentNameCache) {
    this.#names = names;
    this.#clock = clock;
    this.#keptMax = kept;
  }

  /** The sequence number of the newest event, or 0 if there is none. */
  get lastSeq(): number {
    return this.#lastSeq;
  }

  add(events: readonly NewEvent[]): void {
    const atMs = this.#clock.nowMs();
    for (const clusterEvent of events) {
      const { id = "", component } = clusterEvent;
      const componentName = component && this.#names?.get(id).getName(component);
      const named = componentName && componentName !== component ? { componentName } : {};
      const event: UiClusterEvent = { seq: ++this.#lastSeq, atMs, ...clusterEvent, ...named };
      this.#events.push(event);
      for (const listener of this.#listeners) listener(event);
    }
    // Trim in bulk, because each trim copies the remaining events.
    if (this.#events.length >= this.#keptMax * 2) this.#events = this.#events.slice(-this.#keptMax);
  }

  /**
   * Returns the events after `seq`, oldest first. Returns null if some of them are no longer stored,
   * or `seq` is in the future.
   */
  listAfter(seq: number): readonly UiClusterEvent[] | null {
    const first = this.#events[0]?.seq ?? this.#lastSeq + 1;
    if (seq > this.#lastSeq || seq < first - 1) return null;
    return this.#events.slice(seq - first + 1);
  }

  /** Returns at most `count` changes and as many traced tuples, oldest first. */
  listNewest(count: number): readonly UiClusterEvent[] {
    return keepFirstEvents(this.#events.toReversed(), count).reverse();
  }

  /** Returns a function that removes the listener. */
  listen(listener: (event: UiClusterEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }
}
