/** The emit path of a task on the way to an event-time window. It gives each tuple its origin, and counts it. */
import type { Origin } from "../../topology/index.ts";
import type { Target } from "../groupings.ts";
import { type OutStream, TaskOutputs } from "../outputs.ts";
import type { TaskTuple } from "../tuple.ts";

export interface OriginRule {
  /** `anchors` is null if the emit has none. */
  findOrigin(anchors: TaskTuple | readonly TaskTuple[] | null): Origin;
  onSent(origin: Origin, targetTask: number): void;
}

export class OriginOutputs extends TaskOutputs {
  /** Set by the task. Null if it feeds no event-time window. */
  rule: OriginRule | null = null;
  #anchors: TaskTuple | readonly TaskTuple[] | null = null;

  override emitAnchored(out: OutStream, values: readonly unknown[], anchor: TaskTuple): readonly number[] {
    this.#anchors = anchor;
    const tasks = super.emitAnchored(out, values, anchor);
    this.#anchors = null;
    return tasks;
  }

  override emitMultiAnchored(
    out: OutStream,
    values: readonly unknown[],
    anchors: readonly TaskTuple[],
  ): readonly number[] {
    this.#anchors = anchors;
    const tasks = super.emitMultiAnchored(out, values, anchors);
    this.#anchors = null;
    return tasks;
  }

  override emitDirect(out: OutStream, values: readonly unknown[], anchors: readonly TaskTuple[], target: Target): void {
    this.#anchors = anchors;
    super.emitDirect(out, values, anchors, target);
    this.#anchors = null;
  }

  protected override deliver(target: Target, tuple: TaskTuple): void {
    const { rule } = this;
    if (rule !== null && tuple.stream.hasOrigins) {
      tuple.origin = rule.findOrigin(this.#anchors);
      rule.onSent(tuple.origin, target.taskId);
    }
    super.deliver(target, tuple);
  }
}
