/** Tracks which task's code is running, including in timers and promises that the task started earlier. */
import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";

export interface TaskScope {
  readonly componentId: string;
  /** One task, or all tasks of the executor if it is not known which one. */
  readonly taskIds: readonly number[];
  /** The number of calls that an executor has begun in its step. Distinguishes one long call from many short ones. */
  readonly calls?: number;
}

/** The scope of a task, or of the module that builds the topology. */
export type UserCodeScope = TaskScope | "module";

const scopes = new AsyncLocalStorage<UserCodeScope | null>();

/** Returns the scope of the running code, or null if it is not user code. */
export function getUserCodeScope(): UserCodeScope | null {
  return scopes.getStore() ?? null;
}

/** Runs `call` in the scope that is used to load the user's module. */
export function runInModuleScope<T>(call: () => T): T {
  return scopes.run("module", call);
}

export function runOutsideUserCode<T>(call: () => T): T {
  return scopes.run(null, call);
}

export function runInTaskScope<T>(scope: TaskScope, call: () => T): T {
  return scopes.run(scope, call);
}

/** Creates a scope that can be entered many times at a low cost, with `runInAsyncScope`. */
export function openTaskScope(scope: TaskScope): AsyncResource {
  return scopes.run(scope, () => new AsyncResource("storm-lab-executor"));
}
