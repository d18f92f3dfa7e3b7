/**
 * The collectors through which components emit. A tuple must have exactly as many values as its stream declares fields,
 * and none may be undefined. Every emit may throw SL-EMIT-VALUES, SL-EMIT-STREAM, SL-EMIT-DIRECT and SL-EMIT-CLOSED.
 */
import type { Values } from "./fields.ts";
import type { Tuple } from "./tuple.ts";

/** The input tuple or tuples that an emit is anchored to. Untracked tuples are ignored. */
export type Anchors = Tuple | readonly Tuple[];

/** The collector of a spout. */
export interface SpoutOutputCollector {
  /**
   * Emits a tuple on the `default` stream, and returns the ids of the tasks that it went to. With a message id
   * (anything but null or undefined) the tuple is tracked: the spout's `ack` or `fail` is called for it exactly once.
   * Throws SL-EMIT-VALUES unless there is one value for each declared field, and none is undefined.
   * Throws SL-EMIT-DIRECT if a bolt reads the stream by direct grouping.
   *
   * @example
   * const emitLine = (collector: SpoutOutputCollector, line: string, lineNumber: number) =>
   *   collector.emit([line], lineNumber);
   */
  emit(values: Values, messageId?: unknown): readonly number[];
  /**
   * Emits a tuple on a named stream. With a message id the tuple is tracked.
   * Throws SL-EMIT-STREAM if the component does not declare it, and SL-EMIT-VALUES.
   */
  emit(streamId: string, values: Values, messageId?: unknown): readonly number[];
  /**
   * Sends a tuple to one task, like Storm's `emitDirect`. Throws SL-EMIT-DIRECT unless the stream is declared direct,
   * and the task subscribes to it with a direct grouping.
   */
  emitDirect(taskId: number, values: Values, messageId?: unknown): void;
  /** Sends a tuple on a named direct stream to one task. Throws SL-EMIT-STREAM and SL-EMIT-DIRECT. */
  emitDirect(taskId: number, streamId: string, values: Values, messageId?: unknown): void;
  /** Shows an error in the UI and the log, like Storm's `reportError`. The task continues, and no tuple fails. */
  reportError(error: Error): void;
  /**
   * Signals that the spout has nothing left to emit. Call it from a `nextTuple` that emits nothing. It remains in
   * effect until the spout emits again or one of its tuples fails. `storm-lab local` ends when every spout task is
   * exhausted and nothing is pending. On a cluster, a state then doesn't count the same tuples again after a planned
   * restart.
   */
  exhausted(): void;
}

/** The collector of a rich bolt, which anchors and acks by itself. */
export interface OutputCollector {
  /**
   * Emits an unanchored tuple on the `default` stream, and returns the ids of the tasks that it went to. The tuple is
   * not replayed if it is lost. Throws SL-EMIT-VALUES unless there is one value for each declared field, and none is
   * undefined.
   */
  emit(values: Values): readonly number[];
  /**
   * Emits an anchored tuple on the `default` stream, and returns the ids of the tasks that it went to.
   * It joins the trees of its anchors: if it fails, their spouts' `fail` is called. Emit before you ack the anchors.
   * Throws SL-EMIT-VALUES unless there is one value for each declared field, and none is undefined.
   *
   * @example
   * function forward(collector: OutputCollector, input: Tuple) {
   *   collector.emit(input, [input.getString(0)]);
   *   collector.ack(input);
   * }
   */
  emit(anchors: Anchors, values: Values): readonly number[];
  /**
   * Emits an unanchored tuple on a named stream.
   * Throws SL-EMIT-STREAM if the component does not declare it, and SL-EMIT-VALUES.
   */
  emit(streamId: string, values: Values): readonly number[];
  /**
   * Emits an anchored tuple on a named stream.
   * Throws SL-EMIT-STREAM if the component does not declare it, and SL-EMIT-VALUES.
   */
  emit(streamId: string, anchors: Anchors, values: Values): readonly number[];
  /**
   * Sends a tuple to one task, like Storm's `emitDirect`. Throws SL-EMIT-DIRECT unless the stream is declared direct,
   * and the task subscribes to it with a direct grouping. This form does not anchor the tuple.
   */
  emitDirect(taskId: number, values: Values): void;
  /** Sends an anchored tuple to one task. Throws SL-EMIT-DIRECT. */
  emitDirect(taskId: number, anchors: Anchors, values: Values): void;
  /** Sends an unanchored tuple on a named direct stream to one task. Throws SL-EMIT-STREAM and SL-EMIT-DIRECT. */
  emitDirect(taskId: number, streamId: string, values: Values): void;
  /** Sends an anchored tuple on a named direct stream to one task. Throws SL-EMIT-STREAM and SL-EMIT-DIRECT. */
  emitDirect(taskId: number, streamId: string, anchors: Anchors, values: Values): void;
  /**
   * Marks an input tuple as processed, like Storm's `ack`. Ack or fail each input once, after the emits that are
   * anchored to it. Otherwise its tree times out (default: 30 seconds), and the spout's `fail` is called.
   */
  ack(tuple: Tuple): void;
  /** Fails the whole tree at once: the spout's `fail` is called. */
  fail(tuple: Tuple): void;
  /** Restarts the message timeout of the tuple's trees. */
  resetTimeout(tuple: Tuple): void;
  /** Shows an error in the UI and the log, like Storm's `reportError`. The task continues, and no tuple fails. */
  reportError(error: Error): void;
}

/** The collector of a basic bolt. Every emit is anchored to the input tuple, which is acked when `execute` is done. */
export interface BasicOutputCollector {
  /**
   * Emits a tuple on the `default` stream, anchored to the input, and returns the ids of the tasks that it went to.
   * Throws SL-EMIT-VALUES unless there is one value for each declared field, and none is undefined.
   *
   * @example
   * const emitCount = (collector: BasicOutputCollector) => collector.emit(["storm", 3]);
   */
  emit(values: Values): readonly number[];
  /**
   * Emits a tuple on a named stream, anchored to the input.
   * Throws SL-EMIT-STREAM if the component does not declare it, and SL-EMIT-VALUES.
   */
  emit(streamId: string, values: Values): readonly number[];
  /**
   * Sends a tuple to one task, like Storm's `emitDirect`. Throws SL-EMIT-DIRECT unless the stream is declared direct,
   * and the task subscribes to it with a direct grouping.
   */
  emitDirect(taskId: number, values: Values): void;
  /** Sends a tuple on a named direct stream to one task. Throws SL-EMIT-STREAM and SL-EMIT-DIRECT. */
  emitDirect(taskId: number, streamId: string, values: Values): void;
  /** Restarts the message timeout of the input's trees. Call it during long-running work. */
  resetTimeout(): void;
  /** Shows an error in the UI and the log, like Storm's `reportError`. The task continues, and no tuple fails. */
  reportError(error: Error): void;
}
