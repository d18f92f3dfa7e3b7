/** A window's length and slide: a number of tuples, or a time. Source: BaseWindowedBolt of Storm 2.8. */
import { invalidWindowError } from "../errors.ts";

/**
 * A number of tuples, as the length or slide of a window.
 *
 * @example
 * Count.of(100);
 */
export class Count {
  /** Distinguishes a count from a duration, even if it was created by another copy of this package. */
  readonly unit = "tuples";
  /** The number of tuples. */
  readonly value: number;

  /** Creates a count of tuples. Throws SL-WINDOW unless `tuples` is a positive integer. */
  constructor(tuples: number) {
    if (!Number.isInteger(tuples) || tuples < 1)
      throw invalidWindowError({
        en: `invalid window size: ${String(tuples)} tuples`,
        zh: `窗口大小无效：${String(tuples)} 个 tuple`,
      });
    this.value = tuples;
  }

  /** Returns a count of tuples. Throws SL-WINDOW for anything but an integer above 0. */
  static of(tuples: number): Count {
    return new Count(tuples);
  }
}

const msPerSecond = 1000;
const msPerMinute = 60 * msPerSecond;
const msPerHour = 60 * msPerMinute;
const msPerDay = 24 * msPerHour;

/**
 * A time, as the length or slide of a window.
 *
 * @example
 * Duration.seconds(10);
 */
export class Duration {
  /** Distinguishes a duration from a count. `value` is always in milliseconds. */
  readonly unit = "ms";
  /** The duration in milliseconds. */
  readonly value: number;

  /** Creates a duration. Throws SL-WINDOW unless `milliseconds` is a non-negative integer. */
  constructor(milliseconds: number) {
    if (!Number.isSafeInteger(milliseconds) || milliseconds < 0)
      throw invalidWindowError({
        en: `invalid window duration: ${String(milliseconds)} ms`,
        zh: `窗口时长无效：${String(milliseconds)} ms`,
      });
    this.value = milliseconds;
  }

  /** Returns a duration in milliseconds. Throws SL-WINDOW unless it is a non-negative integer. */
  static of(milliseconds: number): Duration {
    return new Duration(milliseconds);
  }

  /** Returns a duration in seconds. Throws SL-WINDOW unless it is a non-negative whole number of ms. */
  static seconds(seconds: number): Duration {
    return new Duration(seconds * msPerSecond);
  }

  /** Returns a duration in minutes. Throws SL-WINDOW unless it is a non-negative whole number of ms. */
  static minutes(minutes: number): Duration {
    return new Duration(minutes * msPerMinute);
  }

  /** Returns a duration in hours. Throws SL-WINDOW unless it is a non-negative whole number of ms. */
  static hours(hours: number): Duration {
    return new Duration(hours * msPerHour);
  }

  /** Returns a duration in days of 24 hours. Throws SL-WINDOW unless it is a non-negative whole number of ms. */
  static days(days: number): Duration {
    return new Duration(days * msPerDay);
  }
}
