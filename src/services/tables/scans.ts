/** Spreads long scans over several reads, and returns results only from completed scans. */
import type { Database, Runtime } from "../../runtime/index.ts";

/** Reads the next page. Returns the result after the last page, and null before. */
export type Scan<T> = (database: Database) => Promise<T | null>;

export interface ScanProgress {
  /** The start time, in Unix ms, of the oldest scan whose result is currently shown. Null if none is shown. */
  readonly shownFromMs: number | null;
}

export interface ScanBudget {
  /** The time after which no scan starts another page. Each scan reads at least one page. */
  readonly durationMs: number;
  /**
   * False means that nobody has viewed the results since the last read. A long scan is then finished, but not repeated.
   */
  readonly isWatched: boolean;
}

interface Slot {
  running?: { readonly scan: Scan<unknown>; readonly startMs: number } | undefined;
  complete?: { readonly result: unknown; readonly startMs: number; readonly isLong: boolean };
}

/** The scans of one store. They keep no connection between reads. */
export class Scans {
  readonly #runtime: Pick<Runtime, "clock" | "timers">;
  readonly #slots = new Map<string, Slot>();
  readonly #used = new Set<string>();
  /** When the current read began to scan. */
  #startMs: number | undefined;
  #budget: ScanBudget = { durationMs: 0, isWatched: true };

  constructor(runtime: Pick<Runtime, "clock" | "timers">) {
    this.#runtime = runtime;
  }

  /** The progress of the running scans, or undefined if all are complete. */
  get progress(): ScanProgress | undefined {
    const running = [...this.#slots.values()].filter((slot) => slot.running !== undefined);
    const starts = running.flatMap(({ complete }) => complete?.startMs ?? []).sort((a, b) => a - b);
    return running.length === 0 ? undefined : { shownFromMs: starts[0] ?? null };
  }

  /** Runs one read, and discards the scans that it did not advance. Errors from `read` are passed on. */
  async runReading<T>(budget: ScanBudget, read: () => Promise<T>): Promise<T> {
    this.#budget = budget;
    this.#startMs = undefined;
    this.#used.clear();
    try {
      const result = await read();
      for (const id of this.#slots.keys()) if (!this.#used.has(id)) this.#slots.delete(id);
      return result;
    } catch (error) {
      // Restart all scans, because after a server restart their old cursors would skip keys.
      for (const slot of this.#slots.values()) slot.running = undefined;
      throw error;
    }
  }

  /**
   * Continues the scan `id`, or starts it, until `share` of the read's time budget has passed. Returns the result of
   * its last complete run, or null if there is none yet.
   */
  async advance<T>(id: string, database: Database, start: () => Scan<T>, share = 1): Promise<T | null> {
    const { clock, timers } = this.#runtime;
    const slot = this.#slots.get(id) ?? {};
    this.#slots.set(id, slot);
    this.#used.add(id);
    const isLong = slot.running !== undefined;
    if (this.#budget.isWatched || !slot.complete?.isLong) slot.running ??= { scan: start(), startMs: clock.nowMs() };
    this.#startMs ??= clock.monotonicMs();
    const endMs = this.#startMs + share * this.#budget.durationMs;
    while (slot.running !== undefined) {
      const { scan, startMs } = slot.running;
      const result = await scan(database);
      if (result !== null) {
        slot.complete = { result, startMs, isLong };
        slot.running = undefined;
      }
      if (clock.monotonicMs() >= endMs) break;
      // Yield to the event loop, because SQLite calls are synchronous and would block the daemon's other clients.
      await new Promise<void>((resolve) => timers.soon(resolve));
    }
    return (slot.complete?.result ?? null) as T | null;
  }
}
