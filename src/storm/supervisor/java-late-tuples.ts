/**
 * Reports the tuples that the windows of a Java worker drop as late. Apache Storm's worker only logs a line for each,
 * and Log4j numbers these lines in a file of their own. Workers of storm-lab report their late tuples by themselves.
 */
import { splitLines } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { lateTuplesLog } from "../../tools/apache/log-files.ts";
import type { ErrorReport } from "../cluster-state/index.ts";
import { lateTuplesError, lateTuplesReportMs } from "../topology/index.ts";
import { readFrom } from "./start-error.ts";
import type { WorkerFiles } from "./worker-files.ts";

/** The last whole line lies within this much. */
const tailBytes = 4096;
/**
 * A line has its number, and the name of the executor's thread.
 * Source: Utils.asyncLoop and Executor.execute of Storm 2.8.
 */
const lateLine = /^(\d+) Thread-\d+-(.+)-executor\[\d+, \d+\]$/;

export class JavaLateTuples {
  readonly #runtime: Runtime;
  readonly #files: Pick<WorkerFiles, "getHome">;
  /** The last report by worker id. */
  readonly #reported = new Map<string, { readonly count: number; readonly atMs: number }>();

  constructor(runtime: Runtime, files: Pick<WorkerFiles, "getHome">) {
    this.#runtime = runtime;
    this.#files = files;
  }

  /**
   * Returns the worker's total so far, as an error of the bolt with the newest late tuple.
   * Returns null if no report is due.
   */
  async takeReport(workerId: string): Promise<ErrorReport | null> {
    const { fs, clock } = this.#runtime;
    const last = this.#reported.get(workerId);
    if (last !== undefined && clock.monotonicMs() - last.atMs < lateTuplesReportMs) return null;
    const path = `${this.#files.getHome(workerId)}/${lateTuplesLog}`;
    const size = (await fs.stat(path))?.size ?? 0;
    if (size === 0) return null;
    const lines = splitLines(await readFrom(fs, path, Math.max(0, size - tailBytes)));
    const [, number, componentId] = lateLine.exec(lines.findLast((line) => lateLine.test(line)) ?? "") ?? [];
    const count = Number(number);
    if (componentId === undefined || count === last?.count) return null;
    this.#reported.set(workerId, { count, atMs: clock.monotonicMs() });
    // The number counts for all windows of the worker, so the text names none.
    const { message, why } = lateTuplesError(null, count);
    return { componentId, error: `${message}: ${why}` };
  }

  /** Forgets all other workers. */
  keepOnly(workerIds: readonly string[]): void {
    for (const id of this.#reported.keys()) if (!workerIds.includes(id)) this.#reported.delete(id);
  }
}
