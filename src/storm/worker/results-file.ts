/**
 * Writes what components publish and what their tasks have counted into a file beside the worker's log. Programs on the same machine read
 * from it how far a topology is. The file is replaced when something has changed, and at the end.
 */
import { getErrorMessage, SerialQueue } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { WorkerReport } from "./results.ts";
import type { Worker, WorkerProgress } from "./worker.ts";

/** The content of the file, as JSON. */
export interface ResultsFileContent extends WorkerProgress {
  readonly v: 1;
  readonly atMs: number;
  /** The worker's process id: the file outlives the worker. */
  readonly pid: number;
  readonly report: WorkerReport;
}

type Source = Pick<Worker, "progress" | "metrics" | "report"> & Partial<Pick<Worker, "gather">>;

/** A larger file is not written. */
const charactersMax = 64 * 1024 * 1024;

export class ResultsFile {
  readonly #runtime: Runtime;
  readonly #path: string;
  readonly #pid: number;
  readonly #source: Source;
  readonly #writes = new SerialQueue();
  #written = "";
  #inTrouble = false;

  /** `pid`: the worker's process id. */
  constructor(runtime: Runtime, path: string, pid: number, source: Source) {
    this.#runtime = runtime;
    this.#path = path;
    this.#pid = pid;
    this.#source = source;
  }

  /** Waits for earlier writes. Never rejects, since a failed write must not end the worker. */
  write(): Promise<void> {
    return this.#writes.run(() => this.#writeIfChanged());
  }

  async #writeIfChanged(): Promise<void> {
    try {
      const tasks = this.#source.metrics();
      const { progress } = this.#source;
      const changes = JSON.stringify([progress, tasks]);
      if (changes === this.#written) return;
      const gathered = this.#source.gather?.(true) ?? null;
      if (gathered !== null) await gathered;
      const report = this.#source.report(true);
      const content: ResultsFileContent = {
        v: 1,
        atMs: this.#runtime.clock.nowMs(),
        pid: this.#pid,
        ...progress,
        report,
      };
      await this.#replace(JSON.stringify(content));
      this.#written = changes;
    } catch (error) {
      this.#warnOnce(getErrorMessage(error));
    }
  }

  async #replace(text: string): Promise<void> {
    if (text.length > charactersMax) {
      this.#warnOnce(`they have ${text.length} characters, but the limit is ${charactersMax}`);
      return;
    }
    const { fs } = this.#runtime;
    await fs.writeFile(`${this.#path}.new`, Buffer.from(text));
    await fs.rename(`${this.#path}.new`, this.#path);
    this.#inTrouble = false;
  }

  #warnOnce(why: string): void {
    if (!this.#inTrouble) this.#runtime.log.warn(`The results are not written to ${this.#path}: ${why}`);
    this.#inTrouble = true;
  }
}
