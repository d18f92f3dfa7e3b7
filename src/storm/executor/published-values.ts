/** Reads a task's published values, optionally truncating large values to their top entries. This code is pure. */
import { writeJson } from "../../platform/base/index.ts";
import type { Published, PublishedEntries, PublishedState } from "../topology/index.ts";

/** The kinds of value that a task can publish. */
export type PublishedSource = Published | PublishedState | PublishedEntries;

/** Summarizes the entries omitted from a truncated value. Both numbers are 0 if only nested values were truncated. */
export interface Omission {
  readonly entries: number;
  /** The sum of the omitted numeric entries. */
  readonly sum: number;
}

export interface PublishedPart {
  readonly value: Published;
  /** Null if the value is complete. */
  readonly omission: Omission | null;
}

/** A map or list with at most this many entries is never truncated, so that typical classroom results are exact. */
const wholeEntriesMax = 10_000;

/**
 * Reads a published value in one pass. A map or list is truncated to `entriesMax` entries if its size exceeds both
 * `entriesMax` and 10,000. A map of numbers keeps its largest values; other maps and lists keep their first entries.
 */
export function readPublished(source: PublishedSource, entriesMax: number): PublishedPart {
  if (typeof source !== "object" || source === null) return { value: source, omission: null };
  if (source instanceof Date) return { value: source, omission: null };
  const entries = toStateEntries(source);
  if (entriesMax === Number.POSITIVE_INFINITY)
    return { value: entries === null ? (source as Published) : copyEntries(entries), omission: null };
  if (Array.isArray(source)) return readList(source, entriesMax);
  if (source instanceof Set) return readList([...source], entriesMax);
  return readMap(entries ?? toMapEntries(source), entriesMax);
}

/** Returns the entries of a published state, or null for an ordinary value. */
function toStateEntries(source: object): PublishedEntries | null {
  if ("formatKey" in source && typeof source.formatKey === "function") return source as PublishedEntries;
  if (!("put" in source && Symbol.iterator in source)) return null;
  return {
    forEach: (visit) => {
      for (const [key, value] of source as Iterable<readonly [unknown, unknown]>) visit(value, key);
    },
    formatKey: (key) => (typeof key === "object" ? writeJson(key) : String(key)),
  };
}

function toMapEntries(source: object): PublishedEntries {
  if (source instanceof Map) return { forEach: (visit) => source.forEach(visit), formatKey: String };
  return {
    forEach: (visit) => {
      for (const key of Object.keys(source)) visit((source as Record<string, unknown>)[key], key);
    },
    formatKey: String,
  };
}

function copyEntries(entries: PublishedEntries): Published {
  const copy = new Map<string, Published>();
  entries.forEach((value, handle) => void copy.set(entries.formatKey(handle), value as Published));
  return copy;
}

function readList(list: readonly Published[], entriesMax: number): PublishedPart {
  const kept = list.length > wholeEntriesMax ? list.slice(0, entriesMax) : list;
  const parts = kept.map((item) => readPublished(item, entriesMax));
  const omission = { entries: list.length - kept.length, sum: 0 };
  return { value: parts.map(({ value }) => value), omission: isWhole(omission, parts) ? null : omission };
}

function readMap(entries: PublishedEntries, entriesMax: number): PublishedPart {
  const { kept, omission } = selectLargest(entries, entriesMax);
  const value = new Map<string, Published>();
  const parts = kept.map((entry) => {
    const part = readPublished(entry.value as Published, entriesMax);
    value.set(entries.formatKey(entry.handle), part.value);
    return part;
  });
  return { value, omission: isWhole(omission, parts) ? null : omission };
}

function isWhole({ entries }: Omission, parts: readonly PublishedPart[]): boolean {
  return entries === 0 && parts.every(({ omission }) => omission === null);
}

interface Candidate {
  readonly handle: unknown;
  readonly value: unknown;
  readonly rank: number;
}

/**
 * Collects candidates, and drops the smaller ones whenever there are too many. Most entries then cost one comparison.
 */
function selectLargest(entries: PublishedEntries, entriesMax: number): { kept: Candidate[]; omission: Omission } {
  const candidatesMax = Math.max(wholeEntriesMax, 2 * entriesMax);
  const kept: Candidate[] = [];
  const omission = { entries: 0, sum: 0 };
  // Every comparison with NaN is false, so initially no entry is dropped.
  let threshold = Number.NaN;
  const omit = (rank: number): void => {
    omission.entries++;
    if (Number.isFinite(rank)) omission.sum += rank;
  };
  const trim = (): void => {
    kept.sort((a, b) => Number(b.rank > a.rank) - Number(b.rank < a.rank));
    for (const { rank } of kept.splice(entriesMax)) omit(rank);
    threshold = kept.at(-1)?.rank ?? Number.POSITIVE_INFINITY;
  };
  entries.forEach((value, handle) => {
    const rank = toRank(value);
    if (rank <= threshold) omit(rank);
    else if (kept.push({ handle, value, rank }) > candidatesMax) trim();
  });
  if (omission.entries > 0 || kept.length > Math.max(wholeEntriesMax, entriesMax)) trim();
  return { kept, omission };
}

/**
 * Returns the sort key for truncation. Non-numeric values rank highest, so that truncation never makes a mixed map look
 * like a map of numbers.
 */
function toRank(value: unknown): number {
  if (typeof value === "number") return Number.isNaN(value) ? Number.NEGATIVE_INFINITY : value;
  return typeof value === "bigint" ? Number(value) : Number.POSITIVE_INFINITY;
}
