/**
 * Detects file changes by polling. Unlike OS notifications, polling works however an editor saves, and on the shared
 * folders of virtual machines and WSL.
 */
import { type Runtime, waitFor } from "../../runtime/index.ts";

const pollMs = 50;
/** The poll interval grows with the number of files, to keep idle CPU use low. */
const pollMsPerFile = 2;
/** An editor may save in several steps. A change is reported once the files have been stable for this long. */
const settleMs = 15;
/** The interval for finding new files. It is longer than the poll interval, because listing may read files. */
const listMs = 1000;
const missing = "missing";

export class FileWatcher {
  readonly #runtime: Runtime;
  readonly #list: () => Promise<readonly string[]>;
  readonly #added = new Set<string>();
  /** The size, time and inode of each file at the last poll. */
  #versions = new Map<string, string>();
  /** When the last change was reported, on the wall clock. */
  #reportedMs: number;
  #listedMs = Number.NEGATIVE_INFINITY;

  /** `list` returns additional files to watch, such as the sources in a folder. */
  constructor(runtime: Runtime, list: () => Promise<readonly string[]>) {
    this.#runtime = runtime;
    this.#list = list;
    this.#reportedMs = runtime.clock.nowMs();
  }

  /** Watches one more file, which need not exist. */
  add(path: string): void {
    this.#added.add(path);
  }

  /** Returns the files modified, created or deleted since the last call, or an empty list if `signal` is aborted. */
  async waitForChange(signal: AbortSignal): Promise<string[]> {
    if (signal.aborted) return [];
    const changed = new Set<string>();
    const intervalMs = () => (changed.size > 0 ? settleMs : Math.max(pollMs, this.#versions.size * pollMsPerFile));
    const wait = { what: "a changed file", intervalMs, timeoutMs: Infinity, signal };
    let settling = 0;
    const hasSettled = await waitFor(this.#runtime, wait, async () => {
      const found = await this.#poll();
      for (const path of found) changed.add(path);
      // A file that is written continuously must not delay the report forever.
      return changed.size > 0 && (found.length === 0 || ++settling > 20);
    });
    if (!hasSettled) return [];
    this.#reportedMs = this.#runtime.clock.nowMs();
    return [...changed];
  }

  async #poll(): Promise<string[]> {
    const before = this.#versions;
    const nowMs = this.#runtime.clock.monotonicMs();
    if (nowMs - this.#listedMs >= listMs) {
      this.#listedMs = nowMs;
      for (const path of await this.#list()) this.add(path);
    }
    const paths = [...this.#added];
    // Best effort: an unreadable file counts as changed, so that the next run reports the error.
    const stats = await Promise.all(paths.map((path) => this.#runtime.fs.stat(path).catch(() => null)));
    this.#versions = new Map();
    return paths.filter((path, at) => {
      const stat = stats[at] ?? null;
      const version = stat === null ? missing : `${stat.size} ${stat.modifiedMs} ${stat.inode}`;
      this.#versions.set(path, version);
      // A newly watched file counts as changed if it was saved since the last report: the run may have read it earlier.
      return before.has(path) ? before.get(path) !== version : stat !== null && stat.modifiedMs > this.#reportedMs;
    });
  }
}
