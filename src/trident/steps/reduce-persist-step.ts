/**
 * Reduces a batch into a state at the commit. A reducer starts from the stored value, so its input must wait until
 * then. The step keeps only the reducer's fields, and no object per tuple. Source: MapReducerAggStateUpdater of Storm
 * 2.8.
 */
import { requireSync } from "../../platform/base/index.ts";
import { KeyTable } from "../../storm/stateful/index.ts";
import { toSystemContext, type Values } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import type { ReducerAggregator } from "../operations.ts";
import { type Selection, TridentTuple } from "../trident-tuple.ts";
import { MapPersistStep } from "./map-persist-step.ts";
import { addRowKey, type RowLayout, type RunChunk } from "./run-send-step.ts";
import { specialize } from "./specialize.ts";
import { type Batch, chunkInput, type StateNode } from "./step.ts";

/** The tuples of one key. */
interface Group {
  readonly key: Values;
  /** Each run of equal tuples is their number, followed by the values of the reducer's fields. */
  readonly runs: unknown[];
}

interface Received {
  readonly table: KeyTable;
  /** Indexed by the key numbers of `table`. */
  readonly groups: Group[];
}

export class ReducePersistStep extends MapPersistStep {
  private readonly layout: RowLayout;
  private readonly input: Selection;
  private readonly reduceGroup: (stored: unknown, group: Group) => unknown;

  /** `input` selects the reducer's fields from a row. */
  constructor(node: StateNode, reducer: ReducerAggregator<unknown>, layout: RowLayout, input: Selection) {
    super(node);
    this.layout = layout;
    this.input = input;
    this.reduceGroup = specialize(createReducing, input)(reducer, input, TridentTuple, copyValue, requireSync);
  }

  execute(batch: Batch, values: Values, input: number): void {
    const received = this.getBatchState(batch, this.createReceived);
    const { row } = this.layout;
    const [rows, counts]: RunChunk = input === chunkInput ? (values as RunChunk) : [row.select(values), [1]];
    for (let run = 0; run < counts.length; run++)
      this.addRun(received, rows, run * row.indexes.length, counts[run] as number);
  }

  override async finish(batch: Batch): Promise<void> {
    const groups = (batch.memory[this.step.index] as Received | undefined)?.groups ?? [];
    const keys = groups.map(({ key }) => key);
    if (keys.length === 0) await this.state.commitEmpty?.(batch.txid);
    else await this.commit(batch, keys, groups, this.reduceGroup);
  }

  private readonly createReceived = (): Received => ({
    table: new KeyTable(toSystemContext(this.step.context).runtime.random.uint32()),
    groups: [],
  });

  /** Adds `count` tuples with the row that begins at `rows[at]`. */
  private addRun({ table, groups }: Received, rows: Values, at: number, count: number): void {
    const { keyWidth } = this.layout;
    const number = addRowKey(table, rows, at, keyWidth);
    if (number === groups.length) groups.push({ key: rows.slice(at, at + keyWidth), runs: [] });
    const { key, runs } = groups[number] as Group;
    runs.push(count);
    for (const index of this.input.indexes) {
      const value = rows[at + index];
      // The key's first string replaces its equal copies, so the garbage collector need not move them.
      runs.push(index < keyWidth && typeof value === "string" ? key[index] : value);
    }
  }
}

function createReducing(
  reducer: ReducerAggregator<unknown>,
  { fields, indexes }: Selection,
  Tuple: typeof TridentTuple,
  copy: typeof copyValue,
  sync: typeof requireSync,
): (stored: unknown, group: Group) => unknown {
  const width = indexes.length;
  return (stored, { runs }) => {
    let value: unknown = stored ?? copy(sync(reducer.init(), "ReducerAggregator.init"));
    for (let at = 1; at <= runs.length; at += 1 + width)
      for (let count = runs[at - 1] as number; count > 0; count--) {
        const tuple = new Tuple(width === 1 ? [runs[at]] : runs.slice(at, at + width), fields);
        value = sync(reducer.reduce(value, tuple), "ReducerAggregator.reduce");
      }
    return value;
  };
}
