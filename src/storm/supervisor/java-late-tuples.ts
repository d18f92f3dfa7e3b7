/**
 * Counts the tuples that the windows of a Java worker drop as late. Apache Storm's worker only logs a line for each,
 * and Log4j numbers these lines in a file of their own. Workers of storm-lab count their late tuples by themselves.
 */
import { splitLines } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { lateTuplesLog } from "../../software/apache/log-files.ts";
import type { LossStore } from "../topology/index.ts";
import { readFrom } from "./start-error.ts";
import type { WorkerFiles } from "./worker-files.ts";

/** Enough bytes from the end of the file to contain the last complete line. */
const tailBytes = 4096;
/**
 * Each line contains its sequence number and the name of the executor's thread. Source: Utils.asyncLoop and
 * Executor.execute of Storm 2.8.
 */
const lateLine = /^(\d+) Thread-\d+-.+-executor\[\d+, \d+\]$/;

export class JavaLateTuples {
  readonly #runtime: Runtime;
  readonly #files: Pick<WorkerFiles, "getHome">;
  /** The stored count by worker id. */
  readonly #stored = new Map<string, number>();

  constructor(runtime: Runtime, files: Pick<WorkerFiles, "getHome">) {
    this.#runtime = runtime;
    this.#files = files;
  }

  /** Stores the worker's total so far, if it has grown. */
  async store(workerId: string, losses: LossStore): Promise<void> {
    const { fs } = this.#runtime;
    const path = `${this.#files.getHome(workerId)}/${lateTuplesLog}`;
    const size = (await fs.stat(path))?.size ?? 0;
    if (size === 0) return;
    const lines = splitLines(await readFrom(fs, path, Math.max(0, size - tailBytes)));
    const count = Number(lateLine.exec(lines.findLast((line) => lateLine.test(line)) ?? "")?.[1] ?? 0);
    if (count <= (this.#stored.get(workerId) ?? 0)) return;
    // The count covers all windows of the worker, so it is not attributed to a component.
    await losses.setLoss(workerId, { kind: "late-tuples", count });
    this.#stored.set(workerId, count);
  }

  /** Discards the counts of all workers except `workerIds`. */
  keepOnly(workerIds: readonly string[]): void {
    for (const id of this.#stored.keys()) if (!workerIds.includes(id)) this.#stored.delete(id);
  }
}
