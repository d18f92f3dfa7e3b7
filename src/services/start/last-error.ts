/** Picks the line of a server's output that explains why the server exited. This code is pure. */

const errorLine = /\b(?:ERROR|FATAL|[Ee]rror|Failed)\b|Exception\b/;
/** Matches uninformative lines that follow the actual error. */
const trailingLine = /^\s|^$|Aborting|Exiting Kafka/;

/** Returns the last error line so far, or else the last line. `before` is the result for the earlier lines. */
export function chooseLastError(before: string, line: string): string {
  if (trailingLine.test(line)) return before;
  return errorLine.test(line) || !errorLine.test(before) ? line : before;
}
