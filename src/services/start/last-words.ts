/** Picks from the output of a server the line that tells why it has ended. This code is pure. */

const complaint = /\b(?:ERROR|FATAL|[Ee]rror|Failed)\b|Exception\b/;
/** These lines follow the one with the cause. */
const afterthought = /^\s|^$|Aborting|Exiting Kafka/;

/** Returns the last complaint so far, or else the last line. `before` is the result for the earlier lines. */
export function chooseLastWords(before: string, line: string): string {
  if (afterthought.test(line)) return before;
  return complaint.test(line) || !complaint.test(before) ? line : before;
}
