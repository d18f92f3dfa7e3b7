/**
 * Sends a stream to the tasks of a persistent reducer. The first tuples of a batch travel alone, so that the UI, traces
 * and `check` can show them. The rest travel in chunks of runs: a run is a row with the fields that the reducer needs,
 * and the number of times that it repeats among the tuples of its key. The tuples of a key keep their order.
 */
import { KeyTable } from "../../storm/stateful/index.ts";
import { toMapKey, toSystemContext, type Values } from "../../storm/topology/index.ts";
import { choosePartition, isPlainValue, toTableKey } from "../state/state-key.ts";
import type { Selection } from "../trident-tuple.ts";
import { chunkLimits } from "./chunk-writer.ts";
import { type Batch, type ChunkOutput, Step } from "./step.ts";

export interface RowLayout {
  /** Selects a row from a tuple: the key's fields, and then the reducer's other fields. */
  readonly row: Selection;
  readonly keyWidth: number;
}

/** `rows` has the values of each run's row, one row after the other. */
export type RunChunk = readonly [rows: Values, counts: readonly number[]];

interface Runs {
  /** How many more tuples travel alone. */
  singles: number;
  readonly table: KeyTable;
  /** The index of each key's last run, by the key numbers of `table`. */
  readonly lastRuns: number[];
  readonly rows: unknown[];
  readonly counts: number[];
  /** For each run, the index of the task that has its key. */
  readonly partitions: number[];
}

export class RunSendStep extends Step {
  private readonly layout: RowLayout;

  constructor(layout: RowLayout) {
    super();
    this.layout = layout;
  }

  execute(batch: Batch, values: Values): void {
    const runs = (batch.memory[this.step.index] as Runs | undefined) ?? this.createRuns(batch);
    if (runs.singles === 0) {
      const row = this.layout.row.select(values);
      if (row.every(isPlainValue)) {
        this.add(runs, row);
        return;
      }
      // An object may change while it waits, and its size is unknown. No later tuple may overtake it.
      this.sendRuns(batch, runs);
      runs.singles = Number.POSITIVE_INFINITY;
    }
    runs.singles--;
    this.step.next(batch, values);
  }

  override finish(batch: Batch): void {
    const runs = batch.memory[this.step.index] as Runs | undefined;
    if (runs?.singles === 0) this.sendRuns(batch, runs);
    batch.memory[this.step.index] = undefined;
  }

  private add({ table, lastRuns, rows, counts, partitions }: Runs, row: Values): void {
    const { keyWidth } = this.layout;
    const number = addRowKey(table, row, 0, keyWidth);
    if (number < lastRuns.length) {
      const last = lastRuns[number] as number;
      let field = keyWidth;
      while (field < row.length && row[field] === rows[last * row.length + field]) field++;
      if (field === row.length) {
        (counts[last] as number)++;
        return;
      }
      partitions.push(partitions[last] as number);
    } else partitions.push(choosePartition(row.slice(0, keyWidth), (this.step.chunks as ChunkOutput).partitions));
    lastRuns[number] = counts.length;
    counts.push(1);
    for (const value of row) rows.push(value);
  }

  private sendRuns(batch: Batch, { rows, counts, partitions }: Runs): void {
    const output = this.step.chunks as ChunkOutput;
    const width = this.layout.row.indexes.length;
    const createChunk = () => ({ rows: [] as unknown[], counts: [] as number[], bytes: 0 });
    const chunks = Array.from({ length: output.partitions }, createChunk);
    for (let run = 0; run < counts.length; run++) {
      const partition = partitions[run] as number;
      const chunk = chunks[partition] as (typeof chunks)[number];
      for (let at = run * width; at < (run + 1) * width; at++) {
        const value = rows[at];
        chunk.rows.push(value);
        chunk.bytes += typeof value === "string" ? 3 * value.length : 8;
      }
      if (chunk.counts.push(counts[run] as number) < chunkLimits.keysMax && chunk.bytes < chunkLimits.bytesMax)
        continue;
      output.send(batch, partition, [chunk.rows, chunk.counts]);
      chunks[partition] = createChunk();
    }
    for (const [partition, chunk] of chunks.entries())
      if (chunk.counts.length > 0) output.send(batch, partition, [chunk.rows, chunk.counts]);
  }

  private createRuns(batch: Batch): Runs {
    const singles = this.step.chunks === null ? Number.POSITIVE_INFINITY : chunkLimits.keysMin;
    const table = new KeyTable(toSystemContext(this.step.context).runtime.random.uint32());
    const runs = { singles, table, lastRuns: [], rows: [], counts: [], partitions: [] };
    batch.memory[this.step.index] = runs;
    return runs;
  }
}

/** Returns the number of the key of the row that begins at `rows[at]`. */
export function addRowKey(table: KeyTable, rows: Values, at: number, keyWidth: number): number {
  const isText = keyWidth === 1 && typeof rows[at] === "string";
  return table.add(isText ? toMapKey(rows[at]) : toTableKey(rows.slice(at, at + keyWidth)));
}
