/**
 * Decides which tuples belong to a window, and when it ends. This code has no clock: its caller passes the time, and
 * adds items in the order of their time. Source of the rules: WindowManager and its policies, Storm 2.8;
 * docs/differences.md lists the differences.
 */

import { listWindowEnds } from "../../topology/index.ts";
import type { Count, Duration } from "./window-length.ts";

export interface WindowShape {
  readonly length: Count | Duration;
  readonly slide: Count | Duration;
}

/** A finished window. A time-based window includes `endMs` and excludes `startMs`. */
export interface WindowContents<T> {
  readonly items: readonly T[];
  /** The items that the previous window did not have. */
  readonly fresh: readonly T[];
  /** The items that have expired since the previous window. */
  readonly expired: readonly T[];
  /** Null if the window's length is a number of tuples. */
  readonly startMs: number | null;
  readonly endMs: number;
}

/** The list is compacted when the unused space at its front exceeds both this value and the number of items. */
const frontMax = 1024;

/** Windows with more items than this are copied lazily. */
const copiedMax = 256;

/** A range of a list. The list may grow meanwhile, but `Windows` never moves or overwrites an item in it. */
class LongWindow<T> implements WindowContents<T> {
  readonly fresh: readonly T[];
  readonly expired: readonly T[];
  readonly startMs: number | null;
  readonly endMs: number;
  #items: readonly T[];
  /** Null once the range has been copied into `#items`. */
  #range: readonly [first: number, end: number] | null;

  /** `window.items` is the whole list, of which this window covers `first` to `end`. */
  constructor(window: WindowContents<T>, first: number, end: number) {
    this.fresh = window.fresh;
    this.expired = window.expired;
    this.startMs = window.startMs;
    this.endMs = window.endMs;
    this.#items = window.items;
    this.#range = [first, end];
  }

  get items(): readonly T[] {
    if (this.#range !== null) this.#items = this.#items.slice(...this.#range);
    this.#range = null;
    return this.#items;
  }
}

export class Windows<T> {
  readonly #lengthMs: number | null;
  readonly #lengthCount: number;
  readonly #slideMs: number | null;
  readonly #slideCount: number;
  readonly #originMs: number;
  readonly #left: (item: T) => void;
  /**
   * Sorted by time. Items before `#first` have expired. Items from `#entered` on wait for an earlier window to close.
   */
  #items: T[] = [];
  #times: number[] = [];
  #first = 0;
  #entered = 0;
  /** The index of the first item that has not been in any window yet. */
  #fresh = 0;
  #expired: T[] = [];
  /** The end time of the next time-based window, if any. */
  #endMs = Number.NEGATIVE_INFINITY;
  /** Items that the bolt saw in an earlier worker, and the end of the first window that it did not see there. */
  resumed: { readonly seen: { has(item: T): boolean }; readonly endMs: number | null } | null = null;
  /** True if `left` is called only once a window has reported the item. It must not become false again. */
  holdsExpired = false;
  #held: T[] = [];
  /** The time of the newest item that has expired, and of the newest for which `left` was called. */
  #expiredMs = Number.NEGATIVE_INFINITY;
  releasedMs = Number.NEGATIVE_INFINITY;

  /** Time-based windows end at `originMs` plus a multiple of the slide. `left` is called for each item that expires. */
  constructor({ length, slide }: WindowShape, originMs: number, left: (item: T) => void) {
    this.#lengthMs = length.unit === "tuples" ? null : length.value;
    this.#lengthCount = length.unit === "tuples" ? length.value : Number.POSITIVE_INFINITY;
    this.#slideMs = slide.unit === "tuples" ? null : slide.value;
    this.#slideCount = slide.unit === "tuples" ? slide.value : Number.POSITIVE_INFINITY;
    this.#originMs = originMs;
    this.#left = left;
  }

  /** The number of buffered items. */
  get size(): number {
    return this.#items.length - this.#first;
  }

  get items(): readonly T[] {
    return this.#items.slice(this.#first);
  }

  /** The expired items for which `left` has not been called yet. */
  get held(): readonly T[] {
    return this.#held;
  }

  /** Adds an item that has expired in an earlier worker, for the next window to report. */
  addExpired(item: T): void {
    this.#expired.push(item);
    this.#held.push(item);
  }

  /** The number of items at the start of `items` that have been in a window. */
  get seen(): number {
    return Math.max(0, this.#fresh - this.#first);
  }

  /** The end of the next time-based window, or null if none has begun. */
  get endMs(): number | null {
    return Number.isFinite(this.#endMs) ? this.#endMs : null;
  }

  /**
   * Returns the end times of the windows that contain an item or any time in `comingMs`. Undefined for count windows.
   */
  listOpenEnds(comingMs: readonly number[]): number[] | undefined {
    const lengthMs = this.#lengthMs;
    const slideMs = this.#slideMs;
    if (lengthMs === null || slideMs === null) return undefined;
    const ranges = new Map<number, number>();
    for (const atMs of this.#times.slice(this.#first).concat(comingMs)) {
      const firstMs = Math.max(this.#endAfter(atMs, slideMs), this.#endMs);
      ranges.set(firstMs, Math.max(ranges.get(firstMs) ?? atMs, atMs + lengthMs - 1));
    }
    return listWindowEnds(ranges, slideMs);
  }

  /** `atMs` must not be earlier than that of the last item. */
  add(item: T, atMs: number): void {
    this.#items.push(item);
    this.#times.push(atMs);
  }

  /**
   * Returns the next window that has ended, given that everything before `nowMs` has been added. Returns null if there
   * is none. Also expires the items that only the previous window needed.
   */
  next(nowMs: number): WindowContents<T> | null {
    for (;;) {
      const isWaiting = this.#entered < this.#items.length;
      const untilMs = isWaiting ? (this.#times[this.#entered] as number) : nowMs;
      if (this.#isDue && this.#endMs < untilMs) {
        const endMs = this.#endMs;
        this.#endMs += this.#slideMs as number;
        const window = this.#closeWindow(endMs);
        if (window !== null) return window;
      } else {
        if (!isWaiting) {
          this.#release(nowMs);
          return null;
        }
        const isSeen = this.#fresh === this.#entered && this.resumed?.seen.has(this.#items[this.#entered] as T);
        const fromMs = isSeen ? Math.max(untilMs, this.resumed?.endMs ?? untilMs) : untilMs;
        if (!this.#isDue && this.#slideMs !== null) this.#endMs = this.#endAfter(fromMs, this.#slideMs);
        this.#entered++;
        if (isSeen) this.#fresh++;
        if (this.#entered - this.#fresh === this.#slideCount) return this.#closeWindow(untilMs);
      }
    }
  }

  /** Like `next`, for the end of input. Also returns an incomplete count window. After null, all items have expired. */
  takeLast(): WindowContents<T> | null {
    const isByTime = this.#slideMs !== null;
    const window = this.next(isByTime ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY);
    if (window !== null) return window;
    if (!isByTime && this.#fresh < this.#entered) {
      this.#dropUntil(this.#fresh + this.#slideCount - this.#lengthCount);
      const begun = this.#closeWindow(this.#times[this.#entered - 1] as number);
      if (begun !== null) return begun;
    }
    this.#dropUntil(this.#entered);
    this.#releaseHeld();
    return null;
  }

  /** The time at which to call `next` even if no item arrives, or null if there is none. */
  get dueMs(): number | null {
    if (this.#slideMs !== null) return this.#isDue ? this.#endMs + 1 : null;
    return this.#lengthMs === null || this.#first === this.#items.length
      ? null
      : (this.#times[this.#first] as number) + this.#lengthMs;
  }

  /**
   * True if another window will end without new items. A count-based window is not re-evaluated unless items arrive,
   * whereas Storm would evaluate the same tuples at every slide.
   */
  get #isDue(): boolean {
    if (this.#slideMs === null) return false;
    return (this.#lengthMs === null ? this.#fresh : this.#first) < this.#entered;
  }

  #endAfter(atMs: number, slideMs: number): number {
    return this.#originMs + Math.ceil((atMs - this.#originMs) / slideMs) * slideMs;
  }

  /** Returns the window that ends now, or null when it is empty. */
  #closeWindow(endMs: number): WindowContents<T> | null {
    if (this.#lengthMs === null) this.#dropUntil(this.#entered - this.#lengthCount);
    else this.#dropBefore(endMs - this.#lengthMs);
    if (this.#first === this.#entered) return null;
    const isLong = this.#entered - this.#first > copiedMax;
    const window: WindowContents<T> = {
      items: isLong ? this.#items : this.#items.slice(this.#first, this.#entered),
      fresh: this.#items.slice(Math.max(this.#first, this.#fresh), this.#entered),
      expired: this.#expired,
      startMs: this.#lengthMs === null ? null : endMs - this.#lengthMs,
      endMs,
    };
    this.#expired = [];
    this.#releaseHeld();
    this.#fresh = this.#entered;
    return isLong ? new LongWindow(window, this.#first, this.#entered) : window;
  }

  /** Releases the items that cannot be in the next window, no matter how soon it ends. */
  #release(nowMs: number): void {
    if (this.#lengthMs === null) {
      // Find the earliest index at which the next window can end. It is exact if the slide is a count too.
      const end = this.#slideMs === null ? this.#fresh + this.#slideCount : this.#entered;
      this.#dropUntil(end - this.#lengthCount);
    } else {
      this.#dropBefore((this.#slideMs === null ? nowMs : this.#endMs) - this.#lengthMs);
    }
    if (this.#first > frontMax && 2 * this.#first > this.#items.length) this.#compact();
  }

  /** Drops the window's items up to this time. */
  #dropBefore(atMs: number): void {
    let until = this.#first;
    while (until < this.#entered && (this.#times[until] as number) <= atMs) until++;
    this.#dropUntil(until);
  }

  #dropUntil(until: number): void {
    const end = Math.min(until, this.#entered);
    if (this.#first < end) this.#expiredMs = this.#times[end - 1] as number;
    if (!this.holdsExpired) this.releasedMs = this.#expiredMs;
    for (; this.#first < end; this.#first++) {
      const item = this.#items[this.#first] as T;
      this.#expired.push(item);
      if (this.holdsExpired) this.#held.push(item);
      else this.#left(item);
    }
  }

  #releaseHeld(): void {
    this.releasedMs = this.#expiredMs;
    if (this.#held.length > 0) for (const item of this.#held.splice(0)) this.#left(item);
  }

  /** Compacts into new lists, because a `LongWindow` may still refer to the old ones. */
  #compact(): void {
    const gone = this.#first;
    this.#items = this.#items.slice(gone);
    this.#times = this.#times.slice(gone);
    this.#first = 0;
    this.#entered -= gone;
    // The result is negative if an item was dropped before it was in any window. It still counts as expired.
    this.#fresh -= gone;
  }
}
