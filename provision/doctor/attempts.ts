/** Runs the doctor's probes with a timeout. A probe that fails or times out becomes a finding, but a bug is thrown. */

import { isBug } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, withTimeout } from "../../src/runtime/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { describeThrown, warning } from "./finding.ts";

/** A probe may query several servers in parallel, and waits 2 s for each response. */
const defaultLimitMs = 5000;

export class Attempts {
  readonly #runtime: Runtime;
  readonly #missed: { readonly subject: string; readonly problem: string | Text }[] = [];

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  /** Returns the result of `work`, or `otherwise` if it fails. `subject` names a file, an address or a call. */
  async to<T>(subject: string, otherwise: T, work: () => Promise<T>, limitMs = defaultLimitMs): Promise<T> {
    try {
      return await withTimeout(this.#runtime.timers, limitMs, work(), () => {
        const problem = { en: `timed out after ${limitMs} ms`, zh: `超时（${limitMs} ms）` };
        this.#missed.push({ subject, problem });
        return otherwise;
      });
    } catch (error) {
      if (isBug(error)) throw error;
      this.#missed.push({ subject, problem: describeThrown(error) });
      return otherwise;
    }
  }

  findings(): Problem[] {
    return this.#missed.map(({ subject, problem }) => warning("SL-DOCTOR-UNCHECKED", { subject, problem }, subject));
  }
}
