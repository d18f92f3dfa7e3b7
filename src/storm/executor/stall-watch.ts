/** Reports a bolt whose asynchronous `execute` never settles. worker/hangs.ts finds calls that block the thread. */
import { adviseStall, describeStall, getStallSecs, stallRepeatSecs, stuckTuplesError } from "../topology/index.ts";
import type { RunnerListener } from "./environment.ts";
import type { BoltExecutor } from "./executor.ts";

export class StallWatch {
  /** The listener for the tasks. A task that reports its own errors, as when it retries, needs no further report. */
  readonly listener: RunnerListener;
  readonly #target: RunnerListener;
  /** For each waiting task: its count of settled executions, and for how long that has not changed. */
  readonly #waits = new Map<number, { readonly settled: number; readonly seconds: number }>();

  constructor(target: RunnerListener) {
    this.#target = target;
    this.listener = {
      ...target,
      onReportedError: (failure) => {
        this.#waits.delete(failure.taskId);
        target.onReportedError(failure);
      },
    };
  }

  /** Call it once a second. It counts these calls and reads no clock, so a pause of the whole process is no stall. */
  sample(bolts: readonly BoltExecutor[]): void {
    for (const { componentId, tasks, queue, blocked } of bolts)
      for (const { context, inFlight, settled } of tasks) {
        const taskId = context.thisTaskId;
        // Under backpressure, the bolt behind the full queue is the one to name.
        if (inFlight === 0 || blocked > 0) {
          this.#waits.delete(taskId);
          continue;
        }
        const before = this.#waits.get(taskId);
        const seconds = before?.settled === settled ? before.seconds + 1 : 0;
        this.#waits.set(taskId, { settled, seconds });
        if (seconds < getStallSecs(context.conf) || seconds % stallRepeatSecs !== 0) continue;
        const stall = { method: "execute", seconds, tuples: inFlight + queue.size };
        const thrown = stuckTuplesError({ what: describeStall(stall), ...adviseStall(stall) });
        this.#target.onReportedError({ componentId, taskId, thrown });
      }
  }
}
