/** Repeatedly reports a pattern that matches no file, so that the user can see why no tuples are emitted. */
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
   * Call after each scan. Reports never resume once a file is found, because log rotation may briefly leave no files.
   */
  check(fileCount: number): void {
    this.hasSeenFile ||= fileCount > 0;
    if (!this.hasSeenFile) this.error.report(noFilesError(this.pattern));
  }
}
