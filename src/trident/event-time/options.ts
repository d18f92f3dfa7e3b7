/** The options of windows and joins in event time, and the time rules derived from them. This code is pure. */
import { createWatermarkRule, type Duration, type WatermarkRule } from "../../storm/stateful/index.ts";
import type { FieldList } from "../../storm/topology/index.ts";
import { badDateError, badOptionError, mixedOptionsError } from "./errors.ts";

/**
 * Configures the field that holds a tuple's event time, and how the watermark advances. After each batch, the watermark
 * is the latest time of the slowest partition, minus `allowedLateness`. If each partition is in order and none is idle,
 * no tuple is late. Source of the idea: Spark's Structured Streaming.
 */
export interface EventTime {
  /** The field with the tuple's event time in milliseconds, as from `Date.now()`. Fractions are rounded down. */
  readonly timeField: string;
  /**
   * How far the watermark stays behind the latest time. A window waits that long, and is then emitted once;
   * no update follows. Storm's windowed bolts call it the lag. Default: 0.
   */
  readonly allowedLateness?: Duration;
  /**
   * The fields that identify a tuple's source partition. Event time is tracked per partition, or for the whole stream
   * with `[]`. Default: `topic` and `partition` for a `KafkaTridentSpoutOpaque`, and `file` for a `FileBatchSpout`.
   */
  readonly partitionFields?: FieldList;
  /**
   * The processing time after which a fully read partition without new tuples becomes idle, and stops delaying windows.
   * Default: 1 minute; for windows, 15 seconds if the partition has never had a tuple.
   */
  readonly idleTimeout?: Duration;
  /**
   * Sets a stored watermark back to this date, once, after a wrong time has pushed it into the future. Existing results
   * are kept. If a window after this date was already emitted and gets new tuples, it is emitted again with only the
   * new tuples. Example: `"2026-03-02T08:01:00Z"`. Default: the watermark never goes back.
   */
  readonly rewindTo?: string;
}

/**
 * Tumbling or sliding windows. They begin at multiples of the slide since 1970 in UTC, plus the offset.
 * A window includes its start, and not its end.
 */
export interface TimeWindows extends EventTime {
  /** The length of a window. */
  readonly length: Duration;
  /** The time between the starts of consecutive windows, at most `length`. Default: `length` (tumbling windows). */
  readonly slide?: Duration;
  /** Shifts the starts of the windows. A day in China (UTC+8) has `Duration.hours(16)`. Default: 0. */
  readonly offset?: Duration;
}

/** Session windows. A session begins with its first tuple, and ends one session gap after its last. */
export interface SessionWindows extends EventTime {
  /** Two tuples of a key that are at most this far apart belong to one session. */
  readonly sessionGap: Duration;
}

/** Joins the tuples that fall in the same tumbling window. */
export interface WindowJoin extends EventTime {
  /** The length of a window. Windows begin at its multiples since 1970. */
  readonly length: Duration;
  /** Shifts the starts of the windows, as in `TimeWindows`. Default: 0. */
  readonly offset?: Duration;
}

/** Joins the tuples whose times are close to each other. Flink calls it an interval join. */
export interface IntervalJoin extends EventTime {
  /** Two tuples are joined if their times are at most this far apart. */
  readonly timeToLive: Duration;
}

/** The rule that groups tuples by time. A stored state is valid only for the rule that wrote it. */
export type TimeRule =
  | WindowRule
  | SessionRule
  | { readonly kind: "interval"; readonly timeToLiveMs: number }
  | { readonly kind: "unbounded" };

export interface WindowRule {
  readonly kind: "windows";
  readonly lengthMs: number;
  readonly slideMs: number;
  /** Omitted when 0, so that the rule still equals the rule recorded in stored states. */
  readonly offsetMs?: number;
}

export interface SessionRule {
  readonly kind: "sessions";
  readonly gapMs: number;
}

/**
 * The number of slices per session gap. More slices mean more cells, but less delay: a session is emitted up to one
 * slice late. See `getSliceMs`.
 */
const slicesPerGap = 4;
const sessionSliceMsMax = 5000;
const sharedOptions = ["timeField", "allowedLateness", "partitionFields", "idleTimeout", "rewindTo"];

/** Validates window options, and converts them to a rule. Throws SL-TRIDENT-WINDOW. */
export function readWindowRule(options: TimeWindows | SessionWindows): WindowRule | SessionRule {
  requireOneForm("windowAggregate", options, [["length", "slide", "offset"], ["sessionGap"]]);
  if ("sessionGap" in options) return { kind: "sessions", gapMs: readMs("sessionGap", options.sessionGap, 1) };
  return readTimeWindows(options);
}

/** Validates join options, and converts them to a rule. Throws SL-TRIDENT-WINDOW. */
export function readJoinRule(options: WindowJoin | IntervalJoin | null): TimeRule {
  if (options === null) return { kind: "unbounded" };
  requireOneForm("persistentJoin", options, [["length", "offset"], ["timeToLive"]]);
  if ("timeToLive" in options) return { kind: "interval", timeToLiveMs: readMs("timeToLive", options.timeToLive, 1) };
  return readTimeWindows(options);
}

function readTimeWindows({ length, slide, offset }: TimeWindows): WindowRule {
  const lengthMs = readMs("length", length, 1);
  const slideMs = readMs("slide", slide ?? length, 1, lengthMs);
  const offsetMs = offset === undefined ? 0 : readMs("offset", offset, 0) % slideMs;
  return { kind: "windows", lengthMs, slideMs, ...(offsetMs > 0 && { offsetMs }) };
}

/** Validates watermark options, and converts them to a rule. Throws SL-TRIDENT-WINDOW. */
export function readWatermarkRule(options: EventTime | null, isJoin: boolean): WatermarkRule {
  const { allowedLateness, idleTimeout, rewindTo } = options ?? {};
  const latenessMs = allowedLateness === undefined ? 0 : readMs("allowedLateness", allowedLateness, 0);
  const idleMs = idleTimeout === undefined ? undefined : readMs("idleTimeout", idleTimeout, 0);
  const rewindToMs = rewindTo === undefined ? null : Date.parse(rewindTo);
  if (Number.isNaN(rewindToMs)) throw badDateError(String(rewindTo));
  return { ...createWatermarkRule(latenessMs, isJoin, idleMs), rewindToMs };
}

/**
 * Returns the length of a slice of time. The tuples of a key in one slice share their windows or their session,
 * and are all late or all in time. So a task can combine them before it knows the watermark.
 */
export function getSliceMs(rule: TimeRule): number {
  if (rule.kind === "sessions") return Math.min(Math.ceil(rule.gapMs / slicesPerGap), sessionSliceMsMax);
  return rule.kind === "windows" ? findCommonDivisor(rule.lengthMs, rule.slideMs) : 1;
}

/** Returns the time before which a tuple is late at this watermark. For windows, it is the last closed window's end. */
export function findClosedMs(rule: TimeRule, watermarkMs: number | null): number {
  if (watermarkMs === null || rule.kind === "unbounded") return Number.NEGATIVE_INFINITY;
  if (rule.kind === "windows") return findFirstEndMs(rule, watermarkMs) - rule.slideMs;
  return floorTo(watermarkMs, getSliceMs(rule));
}

/** Returns the time before which tuples can be discarded. Sessions have no such time, because they are unbounded. */
export function findExpiredMs(rule: TimeRule, closedMs: number): number {
  if (rule.kind === "windows") return closedMs - rule.lengthMs + rule.slideMs;
  return rule.kind === "interval" ? closedMs - rule.timeToLiveMs : Number.NEGATIVE_INFINITY;
}

/** Returns a watermark that closes all windows and sessions of the tuples up to `latestMs`. */
export function findFinalWatermarkMs(rule: TimeRule, latestMs: number): number {
  if (rule.kind === "sessions") return latestMs + rule.gapMs + getSliceMs(rule);
  return rule.kind === "windows" ? latestMs + rule.lengthMs : latestMs;
}

/** Returns the earliest end of a window after this time. */
export function findFirstEndMs({ lengthMs, slideMs, offsetMs }: WindowRule, atMs: number): number {
  return floorTo(atMs - lengthMs, slideMs, offsetMs) + slideMs + lengthMs;
}

export function getOffsetMs(rule: TimeRule): number {
  return rule.kind === "windows" ? (rule.offsetMs ?? 0) : 0;
}

export function floorTo(atMs: number, stepMs: number, offsetMs = 0): number {
  return Math.floor((atMs - offsetMs) / stepMs) * stepMs + offsetMs;
}

/** Checks that the options match one form, to catch misspelt names. Each form's first option is required. */
function requireOneForm(
  operation: string,
  options: EventTime,
  forms: readonly (readonly [string, ...string[]])[],
): void {
  const given = Object.keys(options ?? {});
  const fits = (form: readonly [string, ...string[]]) =>
    given.includes(form[0]) && given.every((name) => form.includes(name) || sharedOptions.includes(name));
  if (!forms.some(fits) || typeof options.timeField !== "string") throw mixedOptionsError(operation, given, forms);
}

function readMs(option: string, duration: Duration, lowestMs: number, highestMs = Number.POSITIVE_INFINITY): number {
  if (duration?.unit === "ms" && duration.value >= lowestMs && duration.value <= highestMs) return duration.value;
  throw badOptionError(option, duration?.unit === "ms" ? `${duration.value} ms` : String(duration));
}

function findCommonDivisor(first: number, second: number): number {
  return second === 0 ? first : findCommonDivisor(second, first % second);
}
