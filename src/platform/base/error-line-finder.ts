/**
 * Finds the line of a process's output that explains why it exited. Interpreters write it before, in or after a stack
 * trace.
 */

const nameOfError = /\b\w*(?:Error|Exception|Interrupt)\b/;
/** An error that is followed by more lines than this is assumed not to have caused the exit. */
const stackLinesMax = 30;

export class ErrorLineFinder {
  #line = "";
  #error = "";
  #linesSinceError = 0;

  /** Empty if the process has printed nothing. */
  get text(): string {
    return this.#error !== "" && this.#linesSinceError <= stackLinesMax ? this.#error : this.#line;
  }

  /** Adds a line of standard error, or a whole message. */
  add(text: string): void {
    for (const line of text.split("\n")) {
      this.#linesSinceError++;
      // Skips lines of a stack trace, and Node's last line.
      if (/^(?:\s|$|Node\.js v)/.test(line)) continue;
      this.#line = line;
      if (!nameOfError.test(line)) continue;
      this.#error = line;
      this.#linesSinceError = 0;
    }
  }
}
