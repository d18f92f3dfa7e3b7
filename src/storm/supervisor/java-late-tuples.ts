/**
 * Counts the tuples that the windows of a Java worker drop as late. Apache Storm's worker only logs a line for each,
 * and Log4j numbers these lines in a file of their own. Workers of storm-lab count their late tuples by themselves.
 */
import { splitLines } from "../../platform/base/index.ts";
import { type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { lateTuplesLog } from "../../software/apache/log-files.ts";
import { findTimestampJump, type JavaWindowTime, type Loss, type LossStore } from "../topology/index.ts";
import { readFrom } from "./start-error.ts";
import type { WorkerFiles } from "./worker-files.ts";

/** Enough bytes from the end of the file to contain the last complete line. */
const tailBytes = 4096;
/**
 * Each line has its sequence number, a timestamp and the name of the executor's thread. Source: Utils.asyncLoop and
 * Executor.execute of Storm 2.8.
 */
const lateLine = /^(\d+) (-?\d+) Thread-\d+-.+-executor\[\d+, \d+\]$/;

/** The file that ProgressFile.java writes. */
interface SavedProgress {
  readonly report?: { readonly tasks: readonly JavaWindowTime[] };
}

export class JavaLateTuples {
  readonly #runtime: Runtime;
  readonly #files: Pick<WorkerFiles, "getHome">;
  /** The stored loss by worker id. */
  readonly #stored = new Map<string, Loss>();

  constructor(runtime: Runtime, files: Pick<WorkerFiles, "getHome">) {
    this.#runtime = runtime;
    this.#files = files;
  }

  /** Stores the worker's total so far, if it has grown. `artifacts` is the folder with its `results.json`. */
  async store(workerId: string, artifacts: string, losses: LossStore): Promise<void> {
    const { fs } = this.#runtime;
    const path = `${this.#files.getHome(workerId)}/${lateTuplesLog}`;
    const size = (await fs.stat(path))?.size ?? 0;
    if (size === 0) return;
    const lines = splitLines(await readFrom(fs, path, Math.max(0, size - tailBytes)));
    const [, number = 0, lateMs] = lateLine.exec(lines.findLast((line) => lateLine.test(line)) ?? "") ?? [];
    const count = Number(number);
    const stored = this.#stored.get(workerId);
    if (count === 0 || count < (stored?.count ?? 0)) return;
    const saved = JSON.parse((await readTextIfExists(fs, `${artifacts}/results.json`)) ?? "{}") as SavedProgress;
    const jump = findTimestampJump(saved.report?.tasks ?? [], Number(lateMs)) ?? stored?.jump;
    // The worker saves its watermarks once a second, so a jump may show only at a later poll.
    if (count === stored?.count && (stored.jump !== undefined || jump === undefined)) return;
    // The count covers all windows of the worker, so it is not attributed to a component.
    const loss: Loss = { kind: "late-tuples", count, ...(jump && { jump }) };
    await losses.setLoss(workerId, loss);
    this.#stored.set(workerId, loss);
  }

  /** Discards the counts of all workers except `workerIds`. */
  keepOnly(workerIds: readonly string[]): void {
    for (const id of this.#stored.keys()) if (!workerIds.includes(id)) this.#stored.delete(id);
  }
}
