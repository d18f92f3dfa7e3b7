/** An error of a component is often long; this finds the one line that says what went wrong. */

/** The way in which storm-lab prints errors. */
const ownLine = /^\s*✗ (SL-[A-Z-]+ .+)$/m;

/**
 * Returns the first line. When the component is a process of its own, returns what that process said last: Apache Storm puts it into the
 * middle of a Java exception.
 */
export function getErrorHeadline(error: string): string {
  return ownLine.exec(error)?.[1] ?? error.split("\n", 1)[0] ?? "";
}
