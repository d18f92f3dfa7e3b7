/**
 * Knows whose code runs. A timer or a promise that a user's call leaves behind still belongs to its task when it runs.
 */
import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";

export interface TaskScope {
  readonly componentId: string;
  /** One task, or all tasks of the executor if it is not known which one. */
  readonly taskIds: readonly number[];
  /** The number of calls that an executor has begun in its step. It tells one long call from many. */
  readonly calls?: number;
}

/** The scope of a task, or of the module that makes the topology. */
export type UserCodeScope = TaskScope | "module";

const scopes = new AsyncLocalStorage<UserCodeScope>();

/** The scope of the code that runs now. Returns null if it is not user code. */
export function getUserCodeScope(): UserCodeScope | null {
  return scopes.getStore() ?? null;
}

/** The user's module is loaded in this scope. */
export function runInModuleScope<T>(call: () => T): T {
  return scopes.run("module", call);
}

export function runInTaskScope<T>(scope: TaskScope, call: () => T): T {
  return scopes.run(scope, call);
}

/** Makes a scope that can be entered many times at a low cost, with `runInAsyncScope`. */
export function openTaskScope(scope: TaskScope): AsyncResource {
  return scopes.run(scope, () => new AsyncResource("storm-lab-executor"));
}
