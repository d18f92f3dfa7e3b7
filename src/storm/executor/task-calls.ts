/**
 * Calls the user's methods other than `execute` and `nextTuple`.
 * Each call runs in its task's scope, and its errors are reported as the task's.
 */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { Log } from "../../runtime/index.ts";
import type { ComponentFailure } from "./environment.ts";
import type { TaskContext } from "./task-context.ts";
import { runInTaskScope, type TaskScope } from "./task-scope.ts";

export class TaskCalls {
  /** The task whose `prepare`, `open`, `close` or `cleanup` is still running. */
  awaited: TaskScope | null = null;
  readonly #opened = new Set<TaskContext>();
  readonly #fail: (failure: ComponentFailure) => void;
  readonly #log: Log;

  constructor(fail: (failure: ComponentFailure) => void, log: Log) {
    this.#fail = fail;
    this.#log = log;
  }

  /** If the call throws, the task fails and the error is rethrown. */
  runSync<T>(context: TaskContext, call: () => T): T {
    try {
      return runInTaskScope(toScope(context), call);
    } catch (thrown) {
      this.#fail(toFailure(context, thrown));
      throw thrown;
    }
  }

  /** Like `runSync`, for a call that opens the task. The task counts as open once the call has succeeded. */
  async open(context: TaskContext, open: () => Promise<void>): Promise<void> {
    this.awaited = toScope(context);
    try {
      await runInTaskScope(this.awaited, open);
      this.#opened.add(context);
    } catch (thrown) {
      this.#fail(toFailure(context, thrown));
      throw thrown;
    } finally {
      this.awaited = null;
    }
  }

  /** Closes an open task. An error is only logged. */
  async close(context: TaskContext, close: () => Promise<void> | void): Promise<void> {
    if (!this.#opened.has(context)) return;
    this.awaited = toScope(context);
    try {
      await runInTaskScope(this.awaited, close);
    } catch (thrown) {
      this.#log.warn(`a component failed while closing: ${getErrorMessage(thrown)}`);
    } finally {
      this.awaited = null;
    }
  }
}

function toScope({ thisComponentId, thisTaskId }: TaskContext): TaskScope {
  return { componentId: thisComponentId, taskIds: [thisTaskId] };
}

function toFailure({ thisComponentId, thisTaskId }: TaskContext, thrown: unknown): ComponentFailure {
  return { componentId: thisComponentId, taskId: thisTaskId, thrown };
}
