/**
 * A listing is a JSON snapshot of all of a worker's published values. It can exceed a message, so it is read in chunks.
 */
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { ListingPart, ListingRequest } from "./types.ts";

/** A listing expires if it is not read for this long. */
const keptMs = 30_000;
/** The maximum number of listings kept. It is low because each is a full copy of the worker's values. */
const listingsMax = 2;

export class Listings {
  readonly #runtime: Pick<Runtime, "timers">;
  readonly #read: () => Promise<string | null>;
  readonly #kept = new Map<string, { readonly text: Promise<string | null>; readonly timer: Timer }>();

  /** `read` creates a new listing, or returns null if it cannot. */
  constructor(runtime: Pick<Runtime, "timers">, read: () => Promise<string | null>) {
    this.#runtime = runtime;
    this.#read = read;
  }

  /**
   * Requesting offset 0 of an unknown listing creates it. Returns null if the listing is missing. Rejects if `read`
   * does.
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
