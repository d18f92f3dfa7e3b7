/** Reports a pattern that matches no file, for as long as it lasts: nothing else tells why no tuple flows. */
import { noFilesError } from "../errors.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";

export class MissingFiles {
  private readonly error: OngoingError;
  private readonly pattern: string;
  private hasSeenFile = false;

  constructor(context: ErrorContext, pattern: string) {
    this.error = new OngoingError(context);
    this.pattern = pattern;
  }

  /**
   * Takes the number of files after each search.
   * The first file ends the reports, since a rotation may leave none for a moment.
   */
  check(fileCount: number): void {
    this.hasSeenFile ||= fileCount > 0;
    if (!this.hasSeenFile) this.error.report(noFilesError(this.pattern));
  }
}
