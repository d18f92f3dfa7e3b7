/** Helpers for user code that may return either a value or a promise. */
export type MaybeAsync<T = void> = T | Promise<T>;
