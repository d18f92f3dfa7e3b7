/** The collectors through which a bolt emits, acks and fails. */
import type { Anchors, BasicOutputCollector, OutputCollector, Tuple } from "../topology/index.ts";
import type { TaskOutputs } from "./outputs.ts";
import type { SharedAnchors } from "./shared-anchors.ts";
import { TaskTuple } from "./tuple.ts";

/** What a collector needs from its bolt's task. */
interface CollectingTask {
  readonly outputs: TaskOutputs;
  readonly sharedAnchors: SharedAnchors | null;
  readonly results: { resolve(anchors: readonly TaskTuple[]): readonly TaskTuple[] | null } | null;
  ack(tuple: TaskTuple): void;
  failTuple(tuple: TaskTuple): void;
  resetTimeout(tuple: TaskTuple): void;
  report(thrown: unknown): void;
}

const noAnchors: readonly TaskTuple[] = Object.freeze([]);

export class BoltCollector implements OutputCollector {
  readonly #task: CollectingTask;
  readonly #outputs: TaskOutputs;

  constructor(task: CollectingTask) {
    this.#task = task;
    this.#outputs = task.outputs;
  }

  /** The arguments are `(values)`, `(anchors, values)`, `(stream, values)` or `(stream, anchors, values)`. */
  emit(first: string | Anchors | readonly unknown[], second?: unknown, third?: unknown): readonly number[] {
    // Fast path for the most common form, `emit(tuple, values)`.
    if (first instanceof TaskTuple) {
      const out = this.#outputs.stream(null);
      out.check(second as readonly unknown[]);
      return this.#outputs.emitAnchored(out, second as readonly unknown[], first);
    }
    if (typeof first === "string") {
      return third === undefined ? this.#send(first, noAnchors, second) : this.#send(first, second as Anchors, third);
    }
    if (second === undefined) return this.#send(null, noAnchors, first);
    return this.#send(null, first as Anchors, second);
  }

  /**
   * The arguments are `(task, values)`, `(task, anchors, values)`,
   * `(task, stream, values)` or `(task, stream, anchors, values)`.
   */
  emitDirect(taskId: number, second: unknown, third?: unknown, fourth?: unknown): void {
    if (typeof second !== "string") this.#sendDirect(taskId, null, second, third);
    else this.#sendDirect(taskId, second, third, fourth);
  }

  ack(tuple: Tuple): void {
    this.#task.ack(tuple as TaskTuple);
  }

  fail(tuple: Tuple): void {
    this.#task.failTuple(tuple as TaskTuple);
  }

  resetTimeout(tuple: Tuple): void {
    this.#task.resetTimeout(tuple as TaskTuple);
  }

  reportError(error: Error): void {
    this.#task.report(error);
  }

  /** `first` holds the anchors, or the values if `second` is omitted. */
  #sendDirect(taskId: number, streamId: string | null, first: unknown, second: unknown): void {
    const { outputs } = this.#task;
    const values = (second === undefined ? first : second) as readonly unknown[];
    const out = outputs.stream(streamId);
    out.check(values);
    const target = outputs.getDirectTarget(out, taskId);
    if (second === undefined) outputs.emitDirectUntracked(out, values, target);
    else outputs.emitDirect(out, values, this.#listAnchors(first as Anchors), target);
  }

  #send(streamId: string | null, anchors: Anchors, values: unknown): readonly number[] {
    const { outputs } = this.#task;
    const out = outputs.stream(streamId);
    out.check(values as readonly unknown[]);
    if (anchors instanceof TaskTuple) return outputs.emitAnchored(out, values as readonly unknown[], anchors);
    const list = this.#listAnchors(anchors);
    if (list.length === 0) return outputs.emitUntracked(out, values as readonly unknown[]);
    return outputs.emitMultiAnchored(out, values as readonly unknown[], list);
  }

  #listAnchors(anchors: Anchors): readonly TaskTuple[] {
    if (anchors instanceof TaskTuple) return [anchors];
    const list = anchors as readonly TaskTuple[];
    return this.#task.results?.resolve(list) ?? this.#task.sharedAnchors?.resolve(list) ?? list;
  }
}

/** The collector of a basic bolt. It anchors every tuple to `input`. */
export class BasicCollector implements BasicOutputCollector {
  input: TaskTuple;
  readonly #task: CollectingTask;

  constructor(task: CollectingTask, input: TaskTuple) {
    this.#task = task;
    this.input = input;
  }

  emit(first: string | readonly unknown[], second?: readonly unknown[]): readonly number[] {
    const named = typeof first === "string";
    const values = (named ? second : first) as readonly unknown[];
    const { outputs } = this.#task;
    const out = outputs.stream(named ? first : null);
    out.check(values);
    return outputs.emitAnchored(out, values, this.input);
  }

  emitDirect(taskId: number, first: string | readonly unknown[], second?: readonly unknown[]): void {
    const named = typeof first === "string";
    const values = (named ? second : first) as readonly unknown[];
    const { outputs } = this.#task;
    const out = outputs.stream(named ? first : null);
    out.check(values);
    outputs.emitDirect(out, values, [this.input], outputs.getDirectTarget(out, taskId));
  }

  resetTimeout(): void {
    this.#task.resetTimeout(this.input);
  }

  reportError(error: Error): void {
    this.#task.report(error);
  }
}
