/**
 * A scope owns resources, timers and background tasks, and ends them together.
 * Trio's nurseries and Go's errgroup are the models.
 */
import { getErrorMessage } from "../platform/base/index.ts";
import type { Log, Timer, Timers } from "./runtime.ts";

/** The handle of a started daemon. */
export interface RunningDaemon {
  /** Resolves after `stop`. Rejects on a fatal error, after the daemon has closed its resources. */
  readonly ended: Promise<void>;
  /** Stops the daemon. Idempotent. */
  stop(): Promise<void>;
}

/**
 * Closing has three steps. The signal is aborted and the timers are cancelled, at once.
 * The resources are closed, the last one first. Then the tasks are awaited; so a task must end when the signal is
 * aborted, or when the resource that it waits for is closed.
 *
 * @example
 * const scope = new Scope(runtime);
 * const state = scope.own(openClusterState(runtime, settings), (state) => state.close());
 * scope.every(monitorMs, () => monitor(state));
 * await scope.close();
 */
export class Scope implements AsyncDisposable {
  readonly #timers: Timers;
  readonly #abort = new AbortController();
  readonly #resources = new AsyncDisposableStack();
  readonly #pendingTimers = new Set<Timer>();
  readonly #tasks = new Set<Promise<unknown>>();
  readonly #closed = Promise.withResolvers<void>();
  readonly #taskErrors: unknown[] = [];
  readonly #closeErrors: unknown[] = [];
  /** Aborted when the scope begins to close. */
  readonly signal: AbortSignal = this.#abort.signal;
  #isWatched = false;
  readonly #ended: Promise<void> = this.#closed.promise.then(() =>
    throwFirst([...this.#taskErrors, ...this.#closeErrors]),
  );

  /** The scope closes by itself when `parent` is aborted. */
  constructor({ timers, log }: { readonly timers: Timers; readonly log?: Log }, parent?: AbortSignal) {
    this.#timers = timers;
    this.#ended.catch((error: unknown) => {
      if (!this.#isWatched && this.#taskErrors.length > 0)
        log?.error(`A background task failed: ${getErrorMessage(error)}`, { error });
    });
    if (parent?.aborted === true) this.#beginClose();
    else parent?.addEventListener("abort", () => this.#beginClose(), { signal: this.signal });
  }

  /**
   * Settles when the scope has closed. It rejects with the first error of a task, or else of a resource. If this
   * property was never read, a task's error is logged instead.
   */
  get ended(): Promise<void> {
    this.#isWatched = true;
    return this.#ended;
  }

  /**
   * Returns `resource`, and closes it with the scope. If the scope is already closing, the resource is closed
   * immediately, and the signal's reason is thrown.
   */
  own<T>(resource: T, close: (resource: T) => unknown): T {
    this.defer(() => close(resource));
    return resource;
  }

  /** Like `own`, for a resource that has a `close` method or is disposable. */
  use<T extends { close(): unknown } | AsyncDisposable>(resource: T): T {
    return this.own(resource, () => ("close" in resource ? resource.close() : resource[Symbol.asyncDispose]()));
  }

  /** Like `own`, for a step of the shutdown that has no resource. */
  defer(close: () => unknown): void {
    const run = async (): Promise<void> => {
      try {
        await close();
      } catch (error) {
        this.#closeErrors.push(error);
      }
    };
    if (this.signal.aborted) this.#track(run());
    this.signal.throwIfAborted();
    this.#resources.defer(run);
  }

  /**
   * Runs `task` in the background, unless the scope is closing. If it fails, the scope fails.
   * It must not await `close`.
   */
  spawn(task: () => unknown): void {
    if (!this.signal.aborted) this.#track(runTask(task).catch((error: unknown) => this.fail(error)));
  }

  /** Spawns `task` after a delay. */
  after(delayMs: number, task: () => unknown): Timer {
    const timer = this.#ownTimer(
      this.#timers.after(delayMs, () => {
        timer.cancel();
        this.spawn(task);
      }),
    );
    return timer;
  }

  /** Spawns `task` periodically, even if the previous run has not finished. */
  every(periodMs: number, task: () => unknown): Timer {
    return this.#ownTimer(this.#timers.every(periodMs, () => this.spawn(task)));
  }

  /**
   * Runs the task that opens the scope's resources, and returns its result.
   * If it fails, or if the scope is closed meanwhile, this rejects once everything is closed.
   */
  async start<T>(open: () => T | Promise<T>): Promise<T> {
    this.signal.throwIfAborted();
    const opening = runTask(open);
    const settled = opening.catch((error: unknown) => this.fail(error));
    this.#track(settled);
    await settled;
    if (this.signal.aborted) await this.ended;
    this.signal.throwIfAborted();
    return opening;
  }

  /** Closes the scope and makes `ended` reject. Errors during closing are treated as side effects, and ignored. */
  fail(error: unknown): void {
    if (!this.signal.aborted) this.#taskErrors.push(error);
    this.#beginClose();
  }

  /** Closes all resources, even if some fail, and then rejects with the first error, if any. Idempotent. */
  async close(): Promise<void> {
    this.#beginClose();
    await this.#closed.promise;
    throwFirst(this.#closeErrors);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #beginClose(): void {
    if (this.signal.aborted) return;
    this.#abort.abort();
    for (const timer of this.#pendingTimers) timer.cancel();
    this.#closed.resolve(this.#closeAll());
  }

  async #closeAll(): Promise<void> {
    await this.#resources.disposeAsync();
    while (this.#tasks.size > 0) await Promise.all(this.#tasks);
  }

  /** Registers a task for `close` to await. `task` must never reject. */
  #track(task: Promise<unknown>): void {
    const tracked: Promise<unknown> = task.then(() => this.#tasks.delete(tracked));
    this.#tasks.add(tracked);
  }

  #ownTimer(timer: Timer): Timer {
    if (this.signal.aborted) timer.cancel();
    else this.#pendingTimers.add(timer);
    return {
      cancel: () => {
        timer.cancel();
        this.#pendingTimers.delete(timer);
      },
    };
  }
}

function throwFirst(errors: readonly unknown[]): void {
  if (errors.length > 0) throw errors[0];
}

/** Turns an error that `task` throws synchronously into a rejection. */
async function runTask<T>(task: () => T | Promise<T>): Promise<T> {
  return task();
}
