/** A method of user code may return its result at once or a promise of it. */
export type MaybeAsync<T = void> = T | Promise<T>;
