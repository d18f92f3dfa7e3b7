/** Releases the resources of built-in components after a worker failure, which skips `close` and `cleanup`. */
import { getErrorMessage, pushAll } from "../../platform/base/index.ts";
import type { Log } from "../../runtime/index.ts";

/** Runs each cleanup once. Cleanup errors are only logged, so that they never mask the worker's original error. */
export class FailureCleanups {
  readonly #log: Log;
  readonly #waiting: (() => Promise<unknown>)[] = [];
  readonly #started: Promise<void>[] = [];
  #hasFailed = false;

  constructor(log: Log) {
    this.#log = log;
  }

  /** Registers a cleanup. If the worker has already failed, the cleanup starts immediately. */
  add(cleanup: () => Promise<unknown>): void {
    this.#waiting.push(cleanup);
    if (this.#hasFailed) void this.run();
  }

  /** Starts the clean-ups that have not started, and resolves when all have ended. Never rejects. */
  async run(): Promise<void> {
    this.#hasFailed = true;
    pushAll(
      this.#started,
      this.#waiting.splice(0).map((cleanup) => this.#runOne(cleanup)),
    );
    await Promise.all(this.#started);
  }

  async #runOne(cleanup: () => Promise<unknown>): Promise<void> {
    try {
      await cleanup();
    } catch (error) {
      this.#log.info(`a component could not be closed after the failure: ${getErrorMessage(error)}`);
    }
  }
}
