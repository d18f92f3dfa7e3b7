/**
 * Finds the line of a process's output that says why it ended. Interpreters write it before, in or after a stack trace.
 */

const nameOfError = /\b\w*(?:Error|Exception|Interrupt)\b/;
/** When more lines than this follow an error, it was not the reason. */
const stackLinesMax = 30;

export class ErrorLineFinder {
  #line = "";
  #error = "";
  #linesSinceError = 0;

  /** An empty string means that the process has said nothing. */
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
