/**
 * Merges the partial results of a `CombineStep` into a state at the commit. Like Storm, it first combines the partial
 * results of each key, and then combines the total with the stored value. Source: MapCombinerAggStateUpdater of Storm
 * 2.8.
 */

import { Changes, KeyTable } from "../../storm/stateful/index.ts";
import { toSystemContext, type Values } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import type { CombinerAggregator } from "../operations.ts";
import { fromTableKey, toTableKey } from "../state/state-key.ts";
import { TableMapState } from "../state/table-map-state.ts";
import { MapPersistStep } from "./map-persist-step.ts";
import { type Batch, type Chunk, chunkInput, type StateNode, type StepContext } from "./step.ts";

interface Received {
  /** Each row contains a key's values, followed by its partial result. */
  readonly rows: Values[];
  readonly chunks: Chunk[];
}

const createReceived = (): Received => ({ rows: [], chunks: [] });

export class CombinePersistStep extends MapPersistStep {
  private readonly combiner: CombinerAggregator<unknown>;
  /** Assigns numbers to the keys of a batch, if the state has no table of its own. */
  private keys!: KeyTable;
  /** The batch's combined value for each key. */
  private readonly sums = new Changes<unknown>();

  /** `combiner` combines results: see `toPartialCombiner`. */
  constructor(node: StateNode, combiner: CombinerAggregator<unknown>) {
    super(node);
    this.combiner = combiner;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.keys = new KeyTable(toSystemContext(step.context).runtime.random.uint32());
  }

  execute(batch: Batch, values: Values, input: number): void {
    const { rows, chunks } = this.getBatchState(batch, createReceived);
    if (input === chunkInput) chunks.push(values as Chunk);
    else rows.push(values);
  }

  override async finish(batch: Batch): Promise<void> {
    const { state } = this;
    const received = this.getBatchState(batch, createReceived);
    if (received.rows.length + received.chunks.length === 0) await state.commitEmpty?.(batch.txid);
    else if (state instanceof TableMapState && !this.step.hasReaders) await this.updateTable(batch, received, state);
    else await this.updateState(batch, received);
  }

  /** Updates a table state, copying the keys from the chunks as bytes without decoding them. */
  private async updateTable({ txid }: Batch, received: Received, state: TableMapState<unknown>): Promise<void> {
    await state.beginCommit(txid);
    this.addUp(received, state.table.keys);
    const { size, numbers, values } = this.sums;
    for (let i = 0; i < size; i++) state.update(numbers[i] as number, values[i], this.combineStored);
    await state.commit(txid);
  }

  /** Updates a state that has no table, passing each key once. */
  private async updateState(batch: Batch, received: Received): Promise<void> {
    const { sums } = this;
    this.keys.clear();
    const keyByNumber = this.addUp(received, this.keys);
    const additions = sums.values.slice(0, sums.size);
    const keys = additions.map((_, number) => keyByNumber.get(number) ?? fromTableKey(this.keys.getKey(number)));
    await this.commit(batch, keys, additions, this.combineStored);
  }

  /** Fills `sums`. Returns the keys that came in single tuples, by their numbers. */
  private addUp({ rows, chunks }: Received, table: KeyTable): ReadonlyMap<number, Values> {
    const keyByNumber = new Map<number, Values>();
    this.sums.clear();
    for (const row of rows) {
      const key = row.slice(0, -1);
      const number = table.add(toTableKey(key));
      if (!keyByNumber.has(number)) keyByNumber.set(number, key);
      this.add(number, row.at(-1));
    }
    for (const [packedKeys, values] of chunks) {
      // Convert to a plain Uint8Array, so that the loops over packed keys stay monomorphic.
      const packed = new Uint8Array(packedKeys.buffer, packedKeys.byteOffset, packedKeys.length);
      table.addPacked(packed, (number, index) => this.add(number, values[index]));
    }
    return keyByNumber;
  }

  private add(number: number, value: unknown): void {
    const { sums, combiner } = this;
    const index = sums.indexOf(number);
    const sum = index < 0 ? copyValue(combiner.zero()) : sums.values[index];
    sums.set(number, sum === null ? copyValue(value) : combiner.combine(sum, value));
  }

  private readonly combineStored = (stored: unknown, addition: unknown): unknown =>
    stored === undefined ? addition : this.combiner.combine(stored, addition);
}
