/** Picks the line of a server's output that explains why the server exited. This code is pure. */

const complaint = /\b(?:ERROR|FATAL|[Ee]rror|Failed)\b|Exception\b/;
/** Matches uninformative lines that follow the actual error. */
const afterthought = /^\s|^$|Aborting|Exiting Kafka/;

/** Returns the last error line so far, or else the last line. `before` is the result for the earlier lines. */
export function chooseLastWords(before: string, line: string): string {
  if (afterthought.test(line)) return before;
  return complaint.test(line) || !complaint.test(before) ? line : before;
}
