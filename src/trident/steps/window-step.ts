/** Keeps a task's windows in a state, and aggregates each window that a batch completes. */
import { defineError } from "../../platform/base/index.ts";
import type { Clock } from "../../runtime/index.ts";
import { toSystemContext, type Values } from "../../storm/topology/index.ts";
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
  private hasCheckedTasks = false;

  /** `input`: the fields that the state stores and the aggregation reads. */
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
    if (!this.hasCheckedTasks) await this.reportRemovedTasks();
    const windows = await this.store.addBatch(this.getRows(batch), nowMs, batch.isLast);
    const results = windows.flatMap((rows) =>
      runner.complete(rows.reduce<unknown>((result, row) => runner.add(result, row), runner.init(0))),
    );
    await state.commit(batch.txid);
    for (const values of results) this.step.next(batch, values);
  }

  private async reportRemovedTasks(): Promise<void> {
    const { context } = this.step;
    const tasks = context.getComponentTasks(context.thisComponentId).length;
    const last = (await this.store.findRemovedTasks(tasks)).at(-1);
    this.hasCheckedTasks = true;
    if (last !== undefined)
      toSystemContext(context).reportError(openWindowsError(context.thisComponentId, tasks, last + 1));
  }

  private getRows(batch: Batch): Values[] {
    return this.getBatchState<Values[]>(batch, () => []);
  }
}

const openWindowsError = defineError({
  code: "SL-TRIDENT-OPEN-WINDOWS",
  canHeal: false,
  meaning: {
    en: `A window has fewer tasks than before. The topology continues, but its results do not include the open windows \
of the removed tasks.`,
    zh: "窗口的 task 数量已减少。topology 会继续运行，但结果中不含被移除的 task 上尚未关闭的窗口。",
  },
  hint: {
    en: "restore the previous number of tasks; the state still contains these tuples",
    zh: "请恢复原来的 task 数量；状态里仍然有这些 tuple",
  },
  describe: (componentId: string, tasks: number, earlierTasks: number) => ({
    what: {
      en: `"${componentId}" has open windows that no task will complete`,
      zh: `“${componentId}”存在未关闭的窗口，但已没有 task 负责处理`,
    },
    why: {
      en: `each window belongs to one task, and the number of tasks dropped from at least ${earlierTasks} to ${tasks}`,
      zh: `每个窗口固定属于一个 task，而 task 数量已从至少 ${earlierTasks} 个减少到 ${tasks} 个`,
    },
  }),
});
