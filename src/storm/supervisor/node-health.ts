/**
 * Tracks whether this node can run workers. It offers slots only if its health checks pass and its disk is writable.
 */
import { getErrorMessage } from "../../platform/base/index.ts";
import { fillText, type Text } from "../../platform/i18n/index.ts";
import { describeFullDisk, FsError, type Runtime, toShortageError } from "../../runtime/index.ts";
import { checkHealth } from "./health-check.ts";
import type { SupervisorSettings } from "./settings.ts";

type HealthSettings = Pick<SupervisorSettings, "localDir" | "logDir" | "healthCheckDir" | "healthCheckTimeoutMs">;

/** The size of the disk probe, enough for a worker's heartbeat and pid files. */
const probeBytes = 64 * 1024;
/**
 * After a failed write, the node offers no slots for this long even if the probe succeeds, so that nimbus can move the
 * workers. The disk may have room for the probe but not for a topology's code.
 */
const failedWriteMs = 10_000;
const diskCodes = ["ENOSPC", "EDQUOT", "EROFS", "EIO"];
const failedCheckText = {
  en: "health check {script} failed: {why}",
  zh: "健康检查 {script} 未通过：{why}",
} as const;
const unwritableText = { en: "cannot write to {path}: {code}", zh: "无法写入 {path}：{code}" } as const;

export class NodeHealth {
  readonly #runtime: Runtime;
  readonly #settings: HealthSettings;
  readonly #onChange: () => void;
  #scriptProblem: Text | null = null;
  #diskProblem: Text | null = null;
  #failedWriteAtMs = Number.NEGATIVE_INFINITY;

  /** `onChange` is called when `problem` has changed. */
  constructor(runtime: Runtime, settings: HealthSettings, onChange: () => void) {
    this.#runtime = runtime;
    this.#settings = settings;
    this.#onChange = onChange;
  }

  /** Why the node offers no slots, such as `the disk is full: /storm-local`. Null means that it offers them. */
  get problem(): Text | null {
    return this.#diskProblem ?? this.#scriptProblem;
  }

  /** False if a script has failed, and all workers must stop, as in Storm. */
  get passesScripts(): boolean {
    return this.#scriptProblem === null;
  }

  /** Runs the scripts of `storm.health.check.dir`. Never rejects. */
  async runScripts(signal: AbortSignal): Promise<void> {
    const { log } = this.#runtime;
    const { healthCheckDir: directory, healthCheckTimeoutMs: timeoutMs } = this.#settings;
    const faults = await checkHealth(this.#runtime, { directory, timeoutMs, signal }).catch((error: unknown) => {
      log.warn(`The supervisor healthchecks could not run: ${getErrorMessage(error)}`);
      return null;
    });
    if (faults === null || signal.aborted) return;
    for (const { script, why } of faults)
      log.error(`The supervisor healthchecks failed: ${script}: ${why}; stopping all workers`);
    const problem = faults[0] === undefined ? null : fillText(failedCheckText, faults[0]);
    if (problem?.en === this.#scriptProblem?.en) return;
    this.#scriptProblem = problem;
    this.#onChange();
  }

  /** Writes a small file and removes it. Never rejects. */
  async probeDisk(): Promise<void> {
    const { clock, fs } = this.#runtime;
    const { localDir, logDir } = this.#settings;
    for (const directory of this.#diskProblem === null ? [localDir] : [localDir, logDir]) {
      const path = `${directory}/.write-probe`;
      try {
        await fs.makeDirectory(directory);
        await fs.writeFile(path, new Uint8Array(probeBytes));
      } catch (error) {
        this.#recordDiskError(error, directory);
        return;
      } finally {
        await fs.remove(path).catch(() => {});
      }
    }
    if (clock.monotonicMs() - this.#failedWriteAtMs >= failedWriteMs) this.#setDiskProblem(null);
  }

  /** Records a slot's error if it was caused by the disk. */
  recordError(error: unknown): void {
    if (this.#recordDiskError(error, null)) this.#failedWriteAtMs = this.#runtime.clock.monotonicMs();
  }

  #recordDiskError(error: unknown, directory: string | null): boolean {
    let cause = error;
    while (cause instanceof Error && !(cause instanceof FsError)) cause = cause.cause;
    if (!(cause instanceof FsError) || !diskCodes.includes(cause.code)) return false;
    const { localDir, logDir } = this.#settings;
    const folder = directory ?? (cause.path.startsWith(logDir) ? logDir : localDir);
    const isFull = toShortageError(cause) !== null;
    this.#setDiskProblem(
      isFull ? describeFullDisk(folder) : fillText(unwritableText, { path: folder, code: cause.code }),
    );
    return true;
  }

  #setDiskProblem(problem: Text | null): void {
    if (problem?.en === this.#diskProblem?.en) return;
    this.#diskProblem = problem;
    if (problem === null) this.#runtime.log.info("The disk is writable again; this supervisor's slots are available");
    else this.#runtime.log.error(`This supervisor's slots are unavailable: ${problem.en}`);
    this.#onChange();
  }
}
