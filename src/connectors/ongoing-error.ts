/** Repeats an error report while its cause persists, so that the diagnosis does not treat the error as resolved. */
import type { ReportableError } from "../platform/base/index.ts";
import { isLocalRun, type SystemContext } from "../storm/topology/index.ts";

export type ErrorContext = Pick<SystemContext, "runtime" | "reportError" | "host" | "defersTaskIds">;

/** Storm's `topology.error.throttle.interval.secs`. */
const clusterRepeatMs = 10_000;
/** The repeat interval in a local run. It is longer because a local run prints every report. */
const localRepeatMs = 300_000;

export class OngoingError {
  readonly #context: ErrorContext;
  #dueMs = Number.NEGATIVE_INFINITY;

  constructor(context: ErrorContext) {
    this.#context = context;
  }

  get isDue(): boolean {
    return this.#context.runtime.clock.monotonicMs() >= this.#dueMs;
  }

  /** Reports the error if a report is due. Call it each time the cause is observed. */
  report(error: ReportableError): void {
    if (!this.isDue) return;
    const nowMs = this.#context.runtime.clock.monotonicMs();
    this.#dueMs = nowMs + (isLocalRun(this.#context) ? localRepeatMs : clusterRepeatMs);
    this.#context.reportError(error);
  }

  /** Lets the next error be reported at once, because the cause has ended or changed. */
  reset(): void {
    this.#dueMs = Number.NEGATIVE_INFINITY;
  }
}
