/** Extracts a one-line summary from a component's error. */
import { ErrorLineFinder } from "./error-line-finder.ts";

/** Matches an error as storm-lab prints it. */
const ownLine = /^\s*✗ (SL-[A-Z-]+ .+)$/m;
const causePrefix = "Caused by: ";
const endPrefix = "The subprocess has ended: ";
/** The output of a subprocess within a Java exception. Source: ShellProcess, ShellBolt and ShellSpout of Storm 2.8. */
const subprocessOutput =
  /(?:Shell Process Exception: |Serializer Exception:|errorString:|launching multilang subprocess)(.*?)(?=\n\tat |\njava\.|$)/gs;
/** Storm has failed to read from a subprocess, or to write to it. */
const brokenPipe =
  /multilang\.NoOutputException|\tat org\.apache\.storm\.utils\.ShellProcess\.write|\.JsonSerializer\.write/;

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
  const own = ownLine.exec(error)?.[1];
  if (own !== undefined) return own;
  // Python names its error at the end of a traceback.
  const ofSubprocess = isSubprocessEnd(error) || first.includes("Traceback") ? findSubprocessError(error) : "";
  if (ofSubprocess !== "") return ofSubprocess;
  return first.includes(cause) ? first : `${first.trimEnd()}; caused by ${cause}`;
}

/** Returns true for the exception with which Apache Storm notices that the subprocess of a component has ended. */
export function isSubprocessEnd(error: string): boolean {
  return brokenPipe.test(error) || error.startsWith(endPrefix);
}

/** Returns a subprocess's own error line from an exception of Apache Storm, or an empty string if there is none. */
export function findSubprocessError(error: string): string {
  if (error.startsWith(endPrefix)) return error.slice(endPrefix.length).trim();
  const finder = new ErrorLineFinder();
  for (const [, output = ""] of error.matchAll(subprocessOutput))
    finder.add(output.replace("(Unable to capture error stream)", ""));
  return finder.text.trim();
}

/** Returns a component's error for the two functions above. `line` is the subprocess's own error. */
export function formatSubprocessEnd(line: string): string {
  return `${endPrefix}${line}`;
}
