/**
 * Enforces a worker's shutdown timeout. Time spent saving large results is excluded, both here and in the supervisor.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { type Runtime, stretchTimeout, withTimeout } from "../../../runtime/index.ts";
import { savingFile, savingTimeoutMs } from "../../cluster-state/index.ts";

export class ShutdownTimeout {
  readonly #runtime: Runtime;
  readonly #path: string;
  readonly #saved = Promise.withResolvers<void>();
  #savingSinceMs: number | null = null;

  /** `home` is the worker's folder. */
  constructor(runtime: Runtime, home: string) {
    this.#runtime = runtime;
    this.#path = `${home}/${savingFile}`;
  }

  beginSaving(): Promise<void> {
    this.#savingSinceMs = this.#runtime.clock.monotonicMs();
    return this.#write("");
  }

  /** Does nothing unless `beginSaving` was called. */
  async endSaving(): Promise<void> {
    if (this.#savingSinceMs === null) return;
    await this.#write(`${Math.ceil(this.#runtime.clock.monotonicMs() - this.#savingSinceMs)}`);
    this.#saved.resolve();
  }

  /** Returns false if `closed` has not resolved in time. */
  async wait(closed: Promise<void>, timeoutMs: number): Promise<boolean> {
    if (await this.#resolvesWithin(closed, timeoutMs)) return true;
    if (this.#savingSinceMs === null) return false;
    return (
      (await this.#resolvesWithin(this.#saved.promise, savingTimeoutMs)) && this.#resolvesWithin(closed, timeoutMs)
    );
  }

  #resolvesWithin(work: Promise<void>, timeoutMs: number): Promise<boolean> {
    const { timers } = this.#runtime;
    const done = work.then(() => true);
    return withTimeout(timers, stretchTimeout(timers, timeoutMs), done, () => false);
  }

  async #write(text: string): Promise<void> {
    const { fs, log } = this.#runtime;
    await fs.writeFile(this.#path, Buffer.from(text)).catch((error: unknown) => {
      log.warn(`Could not ask the supervisor for time to save the results: ${getErrorMessage(error)}`);
    });
  }
}
