/** Helpers for user code that may return either a value or a promise. */
export type MaybeAsync<T = void> = T | Promise<T>;

/**
 * Tests whether user code returned a promise. Other values are ignored, because an arrow function may return the result
 * of its last call by accident, such as the task ids from `emit`.
 */
export function isPromise(returned: void | Promise<void>): returned is Promise<void> {
  return returned !== undefined && typeof (returned as Partial<Promise<void>> | null)?.then === "function";
}
