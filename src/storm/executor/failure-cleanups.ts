/**
 * Releases what storm-lab's own components hold when their worker has failed, since `close` and `cleanup`
 * are not called then.
 */
import { getErrorMessage, pushAll } from "../../platform/base/index.ts";
import type { Log } from "../../runtime/index.ts";

/**
 * Runs each clean-up once. An error in one is only logged, so that it never replaces the error that ended the worker.
 */
export class FailureCleanups {
  readonly #log: Log;
  readonly #waiting: (() => Promise<unknown>)[] = [];
  readonly #started: Promise<void>[] = [];
  #hasFailed = false;

  constructor(log: Log) {
    this.#log = log;
  }

  /** After the failure, the clean-up starts at once. */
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
