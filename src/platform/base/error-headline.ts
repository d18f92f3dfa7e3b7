/** An error of a component is often long; this finds the one line that says what went wrong. */

/** The way in which storm-lab prints errors. */
const ownLine = /^\s*✗ (SL-[A-Z-]+ .+)$/m;
const causePrefix = "Caused by: ";

/**
 * Returns the first line, with the last cause of a chain of exceptions.
 * When the component is a process of its own, returns what that process said last: Apache Storm puts it into the
 * middle of a Java exception.
 */
export function getErrorHeadline(error: string): string {
  const [first = "", ...others] = error.split("\n");
  const cause =
    others
      .findLast((line) => line.startsWith(causePrefix))
      ?.slice(causePrefix.length)
      .trim() ?? "";
  return ownLine.exec(error)?.[1] ?? (first.includes(cause) ? first : `${first.trimEnd()}; caused by ${cause}`);
}
