/** Keeps a task's windows in a state, and aggregates each window that a batch completes. */
import type { Clock } from "../../../runtime/index.ts";
import { toSystemContext, type Values } from "../../../storm/topology/index.ts";
import type { MapState } from "../state/state.ts";
import { type WindowContents, WindowStore } from "../state/window-store.ts";
import type { TridentWindow } from "../state/windows.ts";
import type { Selection } from "../trident-tuple.ts";
import { type Aggregation, type AggregationRunner, createRunner } from "./aggregation.ts";
import { StateStep } from "./state-steps.ts";
import type { Batch, StateNode, StepContext } from "./step.ts";

export class WindowStep extends StateStep<object, MapState<WindowContents>> {
  private readonly window: TridentWindow;
  private readonly aggregation: Aggregation;
  private runner!: AggregationRunner;
  private clock!: Clock;
  private store!: WindowStore;

  /** `input`: the fields that the state keeps. The aggregation reads these. */
  constructor(node: StateNode, input: Selection, window: TridentWindow, aggregation: Aggregation) {
    super(node, "aggregate" in aggregation.aggregator ? aggregation.aggregator : {}, input);
    this.window = window;
    this.aggregation = aggregation;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.runner = createRunner(this.aggregation, step.report);
    this.clock = toSystemContext(step.context).runtime.clock;
    this.store = new WindowStore(this.state, this.window, step.context.thisTaskIndex);
  }

  execute(batch: Batch, values: Values): void {
    this.getRows(batch).push(this.input.select(values));
  }

  override async finish(batch: Batch): Promise<void> {
    const { state, runner } = this;
    const nowMs = this.clock.nowMs();
    await state.beginCommit(batch.txid);
    const windows = await this.store.addBatch(this.getRows(batch), nowMs, batch.isLast);
    const results = windows.flatMap((rows) =>
      runner.complete(rows.reduce<unknown>((result, row) => runner.add(result, row), runner.init(0))),
    );
    await state.commit(batch.txid);
    for (const values of results) this.step.next(batch, values);
  }

  private getRows(batch: Batch): Values[] {
    return this.getBatchState<Values[]>(batch, () => []);
  }
}
