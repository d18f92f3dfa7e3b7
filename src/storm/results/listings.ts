/**
 * A listing is the JSON of all that a worker has published at one moment.
 * It may be larger than a message, so it is fetched in parts.
 */
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { ListingPart, ListingRequest } from "./types.ts";

/** A listing that nobody has asked for during this time is dropped. */
const keptMs = 30_000;
/** Each one is a copy of the worker's values. The oldest one gives way. */
const listingsMax = 2;

export class Listings {
  readonly #runtime: Pick<Runtime, "timers">;
  readonly #read: () => Promise<string | null>;
  readonly #kept = new Map<string, { readonly text: Promise<string | null>; readonly timer: Timer }>();

  /** `read` makes a new listing, or returns null if it cannot. */
  constructor(runtime: Pick<Runtime, "timers">, read: () => Promise<string | null>) {
    this.#runtime = runtime;
    this.#read = read;
  }

  /**
   * A request for the start of an unknown listing makes it. Returns null if there is no such listing.
   * Rejects with the errors of `read`.
   */
  async readPart({ id, offset, length }: ListingRequest): Promise<ListingPart | null> {
    const text = this.#kept.get(id)?.text ?? (offset === 0 ? this.#read() : null);
    if (text === null) return null;
    this.#drop(id);
    this.#kept.set(id, { text, timer: this.#runtime.timers.after(keptMs, () => this.#drop(id)) });
    for (const oldest of [...this.#kept.keys()].slice(0, -listingsMax)) this.#drop(oldest);
    const whole = await text;
    return whole === null ? null : { text: whole.slice(offset, offset + length), size: whole.length };
  }

  [Symbol.dispose](): void {
    for (const id of [...this.#kept.keys()]) this.#drop(id);
  }

  #drop(id: string): void {
    this.#kept.get(id)?.timer.cancel();
    this.#kept.delete(id);
  }
}
