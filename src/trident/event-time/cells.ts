/**
 * A cell is the partial result of one key in one slice of time, or one tuple of a join. Cells are sent and stored in
 * columnar form, and are divided into key groups. This code is pure.
 */
import { javaHashCode, type MapKey, type Values } from "../../storm/topology/index.ts";
import { fromTableKey } from "../state/state-key.ts";

/**
 * The number of key groups. Keys map to fixed groups, and tasks own whole groups, so the state survives rescaling. 1,
 * 2, 3, 4, 6, 8 and 12 tasks get equal shares. Stored states depend on this number. Source of the idea: Flink's key
 * groups.
 */
export const keyGroups = 24;

export interface Cells {
  /** The index of the input: 0 or 1 in a join, and always 0 otherwise. */
  readonly input: number;
  /** The base that `times` are relative to, which keeps their serialized form short. */
  readonly baseMs: number;
  /** The minimum and maximum of the cells' times, as Unix timestamps. */
  earliestMs: number;
  latestMs: number;
  readonly keys: MapKey[];
  /** The time of each cell's first tuple. */
  readonly times: number[];
  /** The partial result of each cell. For a join, the values of all tuples, concatenated. */
  readonly values: unknown[];
  /** Only in sessions: the time from each cell's first tuple to its last. */
  readonly spans: number[];
}

/** Cells on their way to the task of their key group. */
export interface SentCells extends Cells {
  /** The number of tuples in each cell. Empty if every cell has exactly one tuple. */
  readonly counts: number[];
  /** The tuples of each cell. Empty unless the topology uses the stream of late tuples. */
  readonly tuples: (readonly Values[])[];
}

/**
 * Keeps the open windows, sessions or tuples of one key group. Its state depends only on the added cells and the last
 * `closedMs`.
 */
export interface Operator {
  /** The number of cells that `snapshot` would have. */
  readonly size: number;
  /** Adds cells that are not late, without modifying them. */
  add(cells: Cells, emit: Emit | null): void;
  /** Merges cells into fewer, equivalent cells. Default: no merging. */
  merge?(all: readonly Cells[]): readonly Cells[];
  /** Emits and removes the results that are complete once all tuples before `closedMs` have arrived. */
  advance(closedMs: number, emit: Emit | null): void;
  /** Returns the end times of the open windows. Implemented only for fixed-length windows. */
  listOpenEnds?(): number[];
  /** Writes cells from which the current state can be rebuilt. */
  snapshot(writer: SnapshotWriter): void;
}

/** Emits a result. An operator receives null instead of this function while it is being restored. */
export type Emit = (values: Values) => void;

/** The maximum number of cells in one part of a snapshot. */
const partCellsMax = 4096;

export class SnapshotWriter {
  readonly parts: Cells[] = [];

  /** Starts a cell, and returns its part for the caller to fill the other columns. Added values must not be mutated. */
  add(input: number, key: MapKey, atMs: number): Cells {
    let cells = this.parts.at(-1);
    if (cells === undefined || cells.input !== input || cells.keys.length === partCellsMax) {
      cells = createCells(input, atMs);
      this.parts.push(cells);
    }
    pushCell(cells, key, atMs);
    return cells;
  }
}

export function chooseKeyGroup(key: MapKey): number {
  // Without the multiplication, ids that are multiples of 8 would reach only three groups.
  return (Math.imul(javaHashCode(key), 0x9e3779b1) >>> 8) % keyGroups;
}

/** `baseMs` must be the time of one of the cells that will follow. */
export function createCells(input: number, baseMs: number): Cells {
  return { input, baseMs, earliestMs: baseMs, latestMs: baseMs, keys: [], times: [], values: [], spans: [] };
}

/** Appends a cell's key and time. The caller fills the other columns. */
export function pushCell(cells: Cells, key: MapKey, atMs: number): void {
  if (atMs < cells.earliestMs) cells.earliestMs = atMs;
  if (atMs > cells.latestMs) cells.latestMs = atMs;
  cells.keys.push(key);
  cells.times.push(atMs - cells.baseMs);
}

/** Returns the cells at or after `fromMs`, with only the stored columns. Omits entries that become empty. */
export function keepCellsFrom(all: readonly Cells[], fromMs: number): Cells[] {
  return all
    .filter(({ latestMs }) => latestMs >= fromMs)
    .map(({ input, baseMs, earliestMs, latestMs, keys, times, values, spans }) => {
      if (earliestMs >= fromMs) return { input, baseMs, earliestMs, latestMs, keys, times, values, spans };
      const kept = createCells(input, latestMs);
      const width = values.length / keys.length;
      for (let i = 0; i < times.length; i++) {
        const atMs = baseMs + (times[i] as number);
        if (atMs < fromMs) continue;
        pushCell(kept, keys[i] as MapKey, atMs);
        for (let at = i * width; at < (i + 1) * width; at++) kept.values.push(values[at]);
        if (spans.length > 0) kept.spans.push(spans[i] as number);
      }
      return kept;
    });
}

export function toWindowRow(key: MapKey, startMs: number, endMs: number, value: unknown): Values {
  return typeof key === "number" ? [key, startMs, endMs, value] : [...fromTableKey(key), startMs, endMs, value];
}
