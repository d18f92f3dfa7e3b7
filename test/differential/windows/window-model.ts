/** Predicts which rows make a window, for model.ts. It is slow and plain: it looks at all rows for each window. */
import type { Extent, Row, WindowsDescription } from "./description.ts";
import type { Switches } from "./switches.ts";

export interface NamedRow extends Row {
  readonly name: string;
}

interface PredictedWindow {
  readonly rows: readonly NamedRow[];
  readonly fresh: readonly NamedRow[];
  readonly expired: readonly NamedRow[];
  readonly start: number | null;
  readonly end: number;
}

export class WindowModel {
  readonly windows: PredictedWindow[] = [];
  readonly late: NamedRow[] = [];
  readonly #description: WindowsDescription;
  readonly #switches: Switches;
  readonly #slide: Extent;
  /** The latest time of each input. */
  readonly #latest = new Map<string, number>();
  /** The rows that have already counted towards a count-based slide. */
  readonly #counted = new Set<NamedRow>();
  readonly #left: NamedRow[] = [];
  #kept: NamedRow[] = [];
  #previous: readonly NamedRow[] = [];
  #expired: NamedRow[] = [];
  #pauses = 0;
  #watermark: number;
  /** For a time-based slide, the end of the next window. For a count-based slide, the end of the previous window. */
  #end: number;

  constructor(description: WindowsDescription, switches: Switches) {
    this.#description = description;
    // All other switches of windows are about event time.
    this.#switches = new Set([...switches].filter((id) => description.eventTime !== null || id === "window-ack-time"));
    this.#slide = description.slide ?? { count: 1 };
    this.#watermark = this.#switches.has("time-before-1970") ? 0 : Number.NEGATIVE_INFINITY;
    this.#end = this.#watermark;
  }

  add(row: NamedRow): void {
    const { eventTime, inputs } = this.#description;
    if (row.time < this.#watermark) this.late.push(row);
    else this.#kept.push(row);
    if (eventTime === null) {
      this.#slideAll();
      return;
    }
    if (!this.#switches.has("window-order")) this.#kept.sort((a, b) => a.time - b.time);
    this.#latest.set(row.input, Math.max(row.time, this.#latest.get(row.input) ?? row.time));
    const intervals = this.#switches.has("watermark-interval") ? 1 : (eventTime.intervals ?? 1);
    if (!row.pause || ++this.#pauses % intervals !== 0 || this.#latest.size < inputs.length) return;
    const watermark = Math.min(...this.#latest.values()) - eventTime.lagMs;
    if (watermark <= this.#watermark) return;
    this.#watermark = watermark;
    this.#slideAll();
  }

  listAcked(): readonly NamedRow[] {
    return [...this.late, ...this.#left, ...(this.#switches.has("window-ack-time") ? [] : this.#listUnneeded())];
  }

  /** Returns the rows that cannot be part of any future window. */
  #listUnneeded(): readonly NamedRow[] {
    const { length } = this.#description;
    const slide = this.#slide;
    const passed = this.#kept.filter(({ time }) => this.#isPassed(time));
    if ("ms" in length) {
      const earliestEnd = "ms" in slide ? roundUp(this.#watermark, slide.ms) : this.#watermark;
      return passed.filter(({ time }) => time <= earliestEnd - length.ms);
    }
    const size = "ms" in slide ? passed.length : this.#previous.length + slide.count;
    return passed.slice(0, Math.max(0, size - length.count));
  }

  #isPassed(time: number): boolean {
    if (this.#description.eventTime === null) return true;
    return this.#switches.has("time-at-watermark") ? time <= this.#watermark : time < this.#watermark;
  }

  #slideAll(): void {
    if ("ms" in this.#slide) this.#slideByTime(this.#slide.ms);
    else this.#slideByCount(this.#slide.count);
  }

  #slideByTime(slideMs: number): void {
    while (this.#isPassed(this.#end)) {
      const end = this.#end;
      if (this.#evaluate(end, ({ time }) => time <= end)) {
        this.#end += slideMs;
        continue;
      }
      // After an empty window, skip to the window of the next row.
      const times = this.#kept.map(({ time }) => time).filter((time) => time > end && this.#isPassed(time));
      if (times.length === 0) return;
      this.#end = roundUp(Math.min(...times), slideMs);
    }
  }

  #slideByCount(count: number): void {
    const isByTime = this.#switches.has("slide-equal-times");
    const isCounted = (row: NamedRow) => (isByTime ? row.time <= this.#end : this.#counted.has(row));
    const uncounted = this.#kept.filter((row) => this.#isPassed(row.time) && !isCounted(row));
    for (let size = count; size <= uncounted.length; size += count) {
      const rows = uncounted.slice(0, size);
      for (const row of rows) this.#counted.add(row);
      this.#end = Math.max(...rows.map(({ time }) => time));
      this.#evaluate(this.#end, isCounted);
    }
  }

  /** Returns false if the window is empty. */
  #evaluate(end: number, isBeforeEnd: (row: NamedRow) => boolean): boolean {
    const { length } = this.#description;
    const { rows, leaving } = this.#divide(end, this.#listVisible(end).filter(isBeforeEnd));
    this.#kept = this.#kept.filter((row) => !leaving.includes(row));
    this.#left.push(...leaving);
    this.#expired.push(...leaving);
    const fresh = rows.filter((row) => !this.#previous.includes(row));
    this.#previous = rows;
    if (rows.length === 0) {
      if (this.#switches.has("expired-after-pause")) this.#expired = [];
      return false;
    }
    const isRepeat = "count" in length && "ms" in this.#slide && fresh.length === 0;
    if (isRepeat && !this.#switches.has("window-without-new-tuples")) return true;
    this.windows.push({ rows, fresh, expired: this.#expired, start: "ms" in length ? end - length.ms : null, end });
    this.#expired = [];
    return true;
  }

  /** Storm stops scanning at the first row that exceeds the window's end by more than the lag. */
  #listVisible(end: number): readonly NamedRow[] {
    const { length, eventTime } = this.#description;
    if (!this.#switches.has("slower-input") || "count" in length) return this.#kept;
    const ahead = this.#kept.findIndex(({ time }) => time > end + (eventTime?.lagMs ?? 0));
    return ahead < 0 ? this.#kept : this.#kept.slice(0, ahead);
  }

  /** Splits the candidates into the rows inside the window that ends at `end`, and the rows too old for it. */
  #divide(end: number, candidates: readonly NamedRow[]): Record<"rows" | "leaving", readonly NamedRow[]> {
    const { length } = this.#description;
    if ("ms" in length) {
      const start = end - length.ms;
      return {
        rows: candidates.filter(({ time }) => time > start),
        leaving: candidates.filter(({ time }) => time <= start),
      };
    }
    const size = "ms" in this.#slide ? candidates.length : this.#previous.length + this.#slide.count;
    const first = Math.max(0, size - length.count);
    return { rows: candidates.slice(first, size), leaving: candidates.slice(0, first) };
  }
}

/** Adding 0 turns -0 into 0. */
function roundUp(time: number, step: number): number {
  return Math.ceil(time / step) * step + 0;
}
