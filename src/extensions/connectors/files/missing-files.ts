/** Reports a pattern that matches no file, for as long as it lasts: nothing else tells why no tuple flows. */
import type { SystemContext } from "../../../storm/topology/index.ts";
import { noFilesError } from "../errors.ts";

/** `status` and the UI show an error for ten minutes. */
const repeatMs = 300_000;

export class MissingFiles {
  private readonly context: Pick<SystemContext, "runtime" | "reportError">;
  private readonly pattern: string;
  private dueMs = Number.NEGATIVE_INFINITY;

  constructor(context: Pick<SystemContext, "runtime" | "reportError">, pattern: string) {
    this.context = context;
    this.pattern = pattern;
  }

  /**
   * Takes the number of files after each search.
   * The first file ends the reports, since a rotation may leave none for a moment.
   */
  check(fileCount: number): void {
    const nowMs = this.context.runtime.clock.monotonicMs();
    if (fileCount > 0) this.dueMs = Number.POSITIVE_INFINITY;
    if (nowMs < this.dueMs) return;
    this.dueMs = nowMs + repeatMs;
    this.context.reportError(noFilesError(this.pattern));
  }
}
