/**
 * Follows data in ZooKeeper: reads it at once, whenever a watch fires, and at regular intervals.
 * A watch only makes the next read sooner, so a lost watch costs time and nothing else:
 * the interval, and the time for which `ZnodeCache` keeps a value.
 */
import { getErrorMessage } from "../../platform/base/index.ts";
import { type Runtime, Scope, type Timer } from "../../runtime/index.ts";

export interface ZnodeWatcherOptions<T> {
  /** The name of the data in the log, such as `assignments`. */
  readonly name: string;
  /** Pass `watch` to every read whose change should cause the next reading. */
  readonly read: (watch: () => void) => Promise<T>;
  readonly pollMs: number;
  /** Gets every reading, changed or not. The next reading waits for the returned promise. */
  readonly onValue: (value: T) => void | Promise<void>;
  /** Stops the watcher. */
  readonly signal?: AbortSignal;
}

export interface ZnodeWatcher {
  /** Reads again now. */
  refresh(): void;
  /** `onValue` is not called any more after this. */
  stop(): void;
}

/** The time between a failed reading and the next. */
const troubleMs = 1000;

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
  #inTrouble = false;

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
    // A read that is under way ends with the ZooKeeper client, which the owner closes later.
    void this.#scope.close();
  }

  async #read(): Promise<void> {
    this.#timer?.cancel();
    this.#reading = true;
    let nextMs = this.#options.pollMs;
    try {
      const value = await this.#options.read(this.#watch);
      if (this.#scope.signal.aborted) return;
      this.#inTrouble = false;
      await this.#options.onValue(value);
    } catch (error) {
      nextMs = Math.min(nextMs, troubleMs);
      this.#logFailure(error);
    } finally {
      this.#reading = false;
    }
    if (this.#again) this.refresh();
    else this.#timer = this.#scope.after(nextMs, this.#watch);
  }

  #logFailure(error: unknown): void {
    if (this.#inTrouble || this.#scope.signal.aborted) return;
    this.#inTrouble = true;
    this.#runtime.log.warn(`Could not follow ${this.#options.name}: ${getErrorMessage(error)}`);
  }
}
