/**
 * A cell is the partial result of one key in one slice of time, or one tuple of a join.
 * Cells travel and are stored by columns, and are divided into key groups. This code is pure.
 */
import { javaHashCode, type MapKey, type Values } from "../../../storm/topology/index.ts";
import { fromTableKey } from "../state/state-key.ts";

/**
 * A key always has the same group, and a task has whole groups. So the state survives another number of tasks. 1, 2, 3,
 * 4, 6, 8 and 12 tasks get equal shares. Stored states depend on this number. Source of the idea: Flink's key groups.
 */
export const keyGroups = 24;

export interface Cells {
  /** The side of a join; otherwise 0. */
  readonly input: number;
  /** The times count from here, so they are short as text. */
  readonly baseMs: number;
  /** The lowest and the highest of the cells' times, counted from 1970. */
  earliestMs: number;
  latestMs: number;
  readonly keys: MapKey[];
  /** The time of each cell's first tuple. */
  readonly times: number[];
  /** The partial result of each cell. In a join, each cell has the values of its tuple here, one after the other. */
  readonly values: unknown[];
  /** Only in sessions: the time from each cell's first tuple to its last. */
  readonly spans: number[];
}

/** Cells on their way to the task of their key group. */
export interface SentCells extends Cells {
  /** The number of tuples in each cell. It is empty if each has one. */
  readonly counts: number[];
  /** The tuples of each cell. It is empty if nobody reads the late ones. */
  readonly tuples: (readonly Values[])[];
}

/**
 * Keeps the open windows, sessions or tuples of one key group.
 * Its state follows from the cells and the last `closedMs` that it got.
 */
export interface Operator {
  /** The number of cells that `snapshot` would have. */
  readonly size: number;
  /** Takes cells that are not late. It does not change them. */
  add(cells: Cells, emit: Emit | null): void;
  /** Returns fewer cells with the same effect. Default: they stay as they are. */
  merge?(all: readonly Cells[]): readonly Cells[];
  /** Emits and drops what is complete, now that all tuples before `closedMs` are there. */
  advance(closedMs: number, emit: Emit | null): void;
  /** Only windows of a fixed length have it. Returns the ends of those that are open. */
  listOpenEnds?(): number[];
  /** Lists cells that give the same state again. */
  snapshot(writer: SnapshotWriter): void;
}

/** An operator gets null instead while it is restored. */
export type Emit = (values: Values) => void;

/** A snapshot is cut into parts of so many cells. */
const partCellsMax = 4096;

export class SnapshotWriter {
  readonly parts: Cells[] = [];

  /** Begins a cell, and returns its part, for the further columns. Nobody may change a value there afterwards. */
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

/** The caller adds the further columns. */
export function pushCell(cells: Cells, key: MapKey, atMs: number): void {
  if (atMs < cells.earliestMs) cells.earliestMs = atMs;
  if (atMs > cells.latestMs) cells.latestMs = atMs;
  cells.keys.push(key);
  cells.times.push(atMs - cells.baseMs);
}

/**
 * Returns the cells from this time on, with only the columns that are stored.
 * Cells that are all older leave nothing in the list.
 */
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
