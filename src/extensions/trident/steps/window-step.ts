/** Keeps a task's windows in a state, and aggregates each window that a batch completes. */
import type { Clock } from "../../../runtime/index.ts";
import { toSystemContext, type Values } from "../../../storm/topology/index.ts";
import { markImmutable } from "../copy-value.ts";
import type { MapState } from "../state/state.ts";
import { completeOpenWindows, slideWindow, type TridentWindow, type WindowContents } from "../state/windows.ts";
import type { Selection } from "../trident-tuple.ts";
import { type Aggregation, type AggregationRunner, createRunner } from "./aggregation.ts";
import { StateStep } from "./state-steps.ts";
import type { Batch, StateNode, StepContext } from "./step.ts";

/** Java's hash of a list with one number is that number plus this. */
const listHashOffset = 31;

export class WindowStep extends StateStep<object, MapState<WindowContents>> {
  private readonly window: TridentWindow;
  private readonly aggregation: Aggregation;
  private runner!: AggregationRunner;
  private clock!: Clock;
  private key!: Values;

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
    // Tasks may share a database, so each has its own key. A state expects that a fields grouping would send the key to this task.
    const { thisTaskIndex } = step.context;
    this.key = thisTaskIndex === 0 ? [] : [thisTaskIndex - listHashOffset];
  }

  execute(batch: Batch, values: Values): void {
    this.getRows(batch).push(this.input.select(values));
  }

  override async finish(batch: Batch): Promise<void> {
    const { state, runner, window } = this;
    const nowMs = this.clock.nowMs();
    await state.beginCommit(batch.txid);
    const [contents] = await state.multiUpdate([this.key], [this.getRows(batch)], (stored, added) => {
      const slid = slideWindow(window, stored, added, nowMs);
      return markImmutable(batch.isLast ? completeOpenWindows(window, slid, nowMs) : slid);
    });
    const results = (contents?.completed ?? []).flatMap((rows) =>
      runner.complete(rows.reduce<unknown>((result, row) => runner.add(result, row), runner.init(0))),
    );
    await state.commit(batch.txid);
    for (const values of results) this.step.next(batch, values);
  }

  private getRows(batch: Batch): Values[] {
    return this.getBatchState<Values[]>(batch, () => []);
  }
}
