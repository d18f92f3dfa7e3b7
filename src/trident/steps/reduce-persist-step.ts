/**
 * Reduces a batch into a state at the commit. A reducer starts from the stored value, so its input must wait until
 * then. The step keeps only the reducer's fields, and no object per tuple. Source: MapReducerAggStateUpdater of Storm
 * 2.8.
 */
import { KeyTable } from "../../storm/stateful/index.ts";
import { toMapKey, toSystemContext, type Values } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import type { ReducerAggregator } from "../operations.ts";
import { toTableKey } from "../state/state-key.ts";
import { type Selection, TridentTuple } from "../trident-tuple.ts";
import { MapPersistStep } from "./map-persist-step.ts";
import type { Batch, StateNode } from "./step.ts";

/** The tuples of one key. */
interface Group {
  readonly key: Values;
  size: number;
  /** The values of the reducer's fields, tuple after tuple. */
  readonly inputs: unknown[];
}

interface Received {
  readonly table: KeyTable;
  /** Indexed by the key numbers of `table`. */
  readonly groups: Group[];
}

export class ReducePersistStep extends MapPersistStep {
  private readonly reducer: ReducerAggregator<unknown>;
  private readonly groupedBy: Selection;
  private readonly input: Selection;

  constructor(node: StateNode, reducer: ReducerAggregator<unknown>, groupedBy: Selection, input: Selection) {
    super(node);
    this.reducer = reducer;
    this.groupedBy = groupedBy;
    this.input = input;
  }

  execute(batch: Batch, values: Values): void {
    const { table, groups } = this.getBatchState(batch, this.createReceived);
    const { groupedBy } = this;
    const keyIndex = groupedBy.indexes.length === 1 ? (groupedBy.indexes[0] as number) : -1;
    const isText = keyIndex >= 0 && typeof values[keyIndex] === "string";
    const number = table.add(isText ? toMapKey(values[keyIndex]) : toTableKey(groupedBy.select(values)));
    if (number === groups.length) groups.push({ key: groupedBy.select(values), size: 0, inputs: [] });
    const group = groups[number] as Group;
    group.size++;
    // The key's first string replaces its equal copies, so the garbage collector need not move them.
    for (const index of this.input.indexes)
      group.inputs.push(isText && index === keyIndex ? group.key[0] : values[index]);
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

  private readonly reduceGroup = (stored: unknown, { size, inputs }: Group): unknown => {
    const { fields, indexes } = this.input;
    const width = indexes.length;
    let value: unknown = stored ?? copyValue(this.reducer.init());
    for (let row = 0; row < size; row++) {
      const values = width === 1 ? [inputs[row]] : inputs.slice(row * width, (row + 1) * width);
      value = this.reducer.reduce(value, new TridentTuple(values, fields));
    }
    return value;
  };
}
