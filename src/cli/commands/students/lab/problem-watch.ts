/** Finds the worst problem of a lab's cluster for the teacher's board, without delaying the lab. */

import { fetchClusterStatus } from "../../../../../provision/index.ts";
import { getErrorMessage } from "../../../../platform/base/index.ts";
import { needsAttention } from "../../../../storm/health/report.ts";
import type { SharedProblem } from "../../../../teaching/classroom/index.ts";
import { getCurrentSession, type LabContext, loadLabLayout } from "./lab-context.ts";

/** The interval between diagnoses. It is long because each diagnosis asks every daemon and host. */
const intervalMs = 15_000;

export class ProblemWatch {
  #worst: SharedProblem | null | undefined;
  #dueMs = 0;

  /**
   * Returns the last result, and starts the next diagnosis if it is due. Null means no problem, undefined no result
   * yet.
   */
  poll(labContext: LabContext): SharedProblem | null | undefined {
    if (labContext.runtime.clock.monotonicMs() >= this.#dueMs) void this.#diagnose(labContext);
    return this.#worst;
  }

  async #diagnose(labContext: LabContext): Promise<void> {
    const { runtime, provisionContext } = labContext;
    this.#dueMs = Number.POSITIVE_INFINITY;
    try {
      const { lab } = getCurrentSession(labContext);
      const status =
        lab.needs === null ? null : await fetchClusterStatus(provisionContext, await loadLabLayout(labContext, lab));
      this.#worst = status?.problems.find(({ severity }) => needsAttention(severity)) ?? null;
    } catch (error) {
      // Best effort: this fails if the student has no lab or cluster yet, which the board already shows.
      runtime.log.debug(`the class gets no diagnosis: ${getErrorMessage(error)}`);
      this.#worst = null;
    }
    this.#dueMs = runtime.clock.monotonicMs() + intervalMs;
  }
}
