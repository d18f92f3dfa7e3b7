/**
 * Watches data in ZooKeeper by reading it at the start, whenever a watch fires, and at a fixed interval. A lost watch
 * therefore only delays an update, by at most the interval plus the maximum age of a `ZnodeCache` entry.
 */
import { getErrorMessage } from "../../platform/base/index.ts";
import { type Runtime, Scope, type Timer } from "../../runtime/index.ts";

export interface ZnodeWatcherOptions<T> {
  /** The name of the data in the log, such as `assignments`. */
  readonly name: string;
  /** Reads the value. Pass `watch` to each znode read, so that a change triggers a refresh. */
  readonly read: (watch: () => void) => Promise<T>;
  readonly pollMs: number;
  /** Called after every read, even if nothing changed. The next read waits for the returned promise. */
  readonly onValue: (value: T) => void | Promise<void>;
  /** Stops the watcher. */
  readonly signal?: AbortSignal;
}

export interface ZnodeWatcher {
  /** Reads again now. */
  refresh(): void;
  /** Stops the watcher. `onValue` is not called again. */
  stop(): void;
}

/** The delay before a failed read is retried. */
const errorRetryMs = 1000;

export function watchZnodes<T>(runtime: Runtime, options: ZnodeWatcherOptions<T>): ZnodeWatcher {
  const watcher = new PollingWatcher(runtime, options);
  watcher.refresh();
  return watcher;
}

class PollingWatcher<T> implements ZnodeWatcher {
  readonly #runtime: Runtime;
  readonly #options: ZnodeWatcherOptions<T>;
  /** All reads share this function, so that the client sets the watch once. */
  readonly #watch = () => this.refresh();
  readonly #scope: Scope;
  #timer: Timer | null = null;
  #reading = false;
  #again = false;
  #isFailing = false;

  constructor(runtime: Runtime, options: ZnodeWatcherOptions<T>) {
    this.#runtime = runtime;
    this.#options = options;
    this.#scope = new Scope(runtime, options.signal);
  }

  refresh(): void {
    this.#again = this.#reading;
    if (!this.#reading) this.#scope.spawn(() => this.#read());
  }

  stop(): void {
    // Do not wait for a read in progress. It ends when the owner closes the ZooKeeper client.
    void this.#scope.close();
  }

  async #read(): Promise<void> {
    this.#timer?.cancel();
    this.#reading = true;
    let nextMs = this.#options.pollMs;
    try {
      const value = await this.#options.read(this.#watch);
      if (this.#scope.signal.aborted) return;
      this.#isFailing = false;
      await this.#options.onValue(value);
    } catch (error) {
      nextMs = Math.min(nextMs, errorRetryMs);
      this.#logFailure(error);
    } finally {
      this.#reading = false;
    }
    if (this.#again) this.refresh();
    else this.#timer = this.#scope.after(nextMs, this.#watch);
  }

  #logFailure(error: unknown): void {
    if (this.#isFailing || this.#scope.signal.aborted) return;
    this.#isFailing = true;
    this.#runtime.log.warn(`Could not follow ${this.#options.name}: ${getErrorMessage(error)}`);
  }
}
