/** Extracts a one-line summary from a component's error. */

/** Matches an error as storm-lab prints it. */
const ownLine = /^\s*✗ (SL-[A-Z-]+ .+)$/m;
const causePrefix = "Caused by: ";

/**
 * Returns the first line, plus the root cause of an exception chain. For a multilang component, returns the
 * subprocess's last output, which Apache Storm embeds in a Java exception.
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
