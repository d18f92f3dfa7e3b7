/**
 * A file beside a worker's log. Lines are collected and written four times a second, so that no
 * tuple waits for the disk.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { RotatingFile, Runtime, Timer } from "../../../runtime/index.ts";

/** The flush interval, which is short enough for readers that poll once a second. */
const flushMs = 250;
const waitingMax = 10_000;

export class LineFile {
  readonly #runtime: Runtime;
  readonly #open: () => RotatingFile | null;
  #file: RotatingFile | null = null;
  #waiting: string[] = [];
  #timer: Timer | null = null;

  /** `open` is called on the first write. If it returns null, the lines are discarded. */
  constructor(runtime: Runtime, open: () => RotatingFile | null) {
    this.#runtime = runtime;
    this.#open = open;
  }

  /** Queues a line, or drops it if the buffer is full. */
  add(line: string): void {
    if (this.#waiting.length < waitingMax) this.#waiting.push(line);
    this.#timer ??= this.#runtime.timers.after(flushMs, () => this.#flush());
  }

  close(): void {
    this.#flush();
    this.#file?.close();
  }

  #flush(): void {
    this.#timer?.cancel();
    this.#timer = null;
    const lines = this.#waiting.splice(0);
    if (lines.length === 0) return;
    if (lines.length === waitingMax) this.#runtime.log.warn("Some tuple events arrived too fast and were not written");
    try {
      this.#file ??= this.#open();
      this.#file?.write(lines.join("\n"));
    } catch (error) {
      this.#runtime.log.warn(`Tuple events cannot be written: ${getErrorMessage(error)}`);
    }
  }
}
