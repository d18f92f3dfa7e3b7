/** Aggregates a task's part of a batch, as a whole or for each group. */
import { type MapKey, toMapKey, type Values } from "../../storm/topology/index.ts";
import { chooseBatchPartition } from "../groupings.ts";
import type { Selection } from "../trident-tuple.ts";
import { type Aggregation, type AggregationRunner, createRunner } from "./aggregation.ts";
import { type Batch, Step, type StepContext } from "./step.ts";

export interface AggregateStepOptions {
  /** The aggregations. If they emit several tuples each, a group's result is their cross product. */
  readonly aggregations: readonly Aggregation[];
  /** The fields of the groups, whose values come before the results. Null means that all tuples are one group. */
  readonly groupedBy: Selection | null;
  /**
   * Whether an empty batch yields a result only in the task chosen by the batch grouping, rather than in every task.
   */
  readonly isSingle: boolean;
}

interface Group {
  readonly key: Values;
  /** The state of each aggregation. */
  readonly states: unknown[];
}

const noKey: Values = [];
const createGroups = () => new Map<MapKey | null, Group>();

export class AggregateStep extends Step {
  private readonly options: AggregateStepOptions;
  private workers: readonly AggregationRunner[] = [];
  /** The index of the grouping field if there is exactly one (the usual case); otherwise -1. */
  private readonly keyIndex: number;

  constructor(options: AggregateStepOptions) {
    super();
    this.options = options;
    const indexes = options.groupedBy?.indexes ?? [];
    this.keyIndex = indexes.length === 1 ? (indexes[0] as number) : -1;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.workers = this.options.aggregations.map((aggregation) => createRunner(aggregation, step.report));
    for (const { aggregator } of this.options.aggregations)
      if ("aggregate" in aggregator) await aggregator.prepare?.(step.conf, step.context);
  }

  execute(batch: Batch, values: Values): void {
    const groups = this.getBatchState(batch, createGroups);
    const name = this.keyIndex < 0 ? this.toGroupKey(values) : toMapKey(values[this.keyIndex]);
    let group = groups.get(name);
    if (group === undefined) {
      group = this.begin(batch, this.options.groupedBy?.select(values) ?? noKey);
      groups.set(name, group);
    }
    const { states } = group;
    for (let i = 0; i < this.workers.length; i++)
      states[i] = (this.workers[i] as AggregationRunner).add(states[i], values);
  }

  override finish(batch: Batch): void {
    const groups = this.getBatchState(batch, createGroups);
    if (groups.size === 0 && this.options.groupedBy === null && this.isResponsible(batch))
      groups.set(null, this.begin(batch, noKey));
    for (const { key, states } of groups.values()) {
      const results = this.workers.map((worker, index) => worker.complete(states[index]));
      for (const result of crossJoin(results)) this.step.next(batch, [...key, ...result]);
    }
  }

  override async close(): Promise<void> {
    for (const { aggregator } of this.options.aggregations) if ("aggregate" in aggregator) await aggregator.cleanup?.();
  }

  private begin(batch: Batch, key: Values): Group {
    return { key, states: this.workers.map((worker) => worker.init(batch.txid)) };
  }

  private toGroupKey(values: Values): MapKey | null {
    const { groupedBy } = this.options;
    return groupedBy === null ? null : toMapKey(groupedBy.select(values));
  }

  private isResponsible({ txid }: Batch): boolean {
    const { thisTaskIndex, thisComponentId } = this.step.context;
    if (!this.options.isSingle) return true;
    const tasks = this.step.context.getComponentTasks(thisComponentId).length;
    return chooseBatchPartition(txid, tasks) === thisTaskIndex;
  }
}

function crossJoin(lists: readonly (readonly Values[])[]): readonly Values[] {
  const [only] = lists;
  if (lists.length === 1 && only !== undefined) return only;
  return lists.reduce<Values[]>(
    (found, list) => found.flatMap((before) => list.map((values) => [...before, ...values])),
    [[]],
  );
}
