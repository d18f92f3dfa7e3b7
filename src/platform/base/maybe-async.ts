/** What user code returns may be a promise. Its caller either awaits it, or refuses it with `requireSync`. */
import { defineError } from "./define-error.ts";
import { exitCodes } from "./errors.ts";

export type MaybeAsync<T = void> = T | Promise<T>;

/**
 * Tests whether user code returned a promise. It may return anything, because an arrow function may return the result
 * of its last call by accident, such as the task ids from `emit`.
 */
export function isPromise<T = void>(returned: MaybeAsync<T>): returned is Promise<T> {
  return typeof returned === "object" && typeof (returned as Partial<Promise<T>> | null)?.then === "function";
}

/** Returns what the user's function `name` has returned to a caller that cannot wait. Throws SL-CODE-ASYNC. */
export function requireSync<T>(returned: T, name: string): T {
  if (!isPromise<unknown>(returned)) return returned;
  void markHandled(returned);
  throw asyncCodeError(name);
}

/** Keeps a promise that is awaited later, or never, from ending the process with an unhandled rejection. */
export function markHandled<T>(promise: PromiseLike<T>): Promise<T> {
  const own = Promise.resolve(promise);
  own.catch(() => {});
  return own;
}

export const asyncCodeError = defineError({
  code: "SL-CODE-ASYNC",
  meaning: {
    en: "A function returned a promise where storm-lab needs its result at once, such as in an aggregator or a grouping.",
    zh: "某个函数返回了 promise，但 storm-lab 在此处需要立即得到结果，例如在聚合器或 grouping 中。",
  },
  hint: {
    en: "remove `async` from the function, and do the asynchronous work earlier: in prepare, in a bolt, or in Trident's each or map",
    zh: "请去掉该函数的 `async`，把异步操作提前到 prepare、bolt 或 Trident 的 each、map 中完成",
  },
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: { en: `${name} returned a promise`, zh: `${name} 返回了 promise` },
    why: { en: "this function must be synchronous", zh: "该函数必须是同步的" },
  }),
});
