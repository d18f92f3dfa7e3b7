/** Extracts a one-line summary from a component's error. */
import { ErrorLineFinder } from "./error-line-finder.ts";
import { findErrorLocation } from "./error-location.ts";
import { isStormLabError } from "./errors.ts";

/** A part of Thrift's `ErrorInfo`. */
interface ReportedError {
  readonly error: string;
  readonly headline_zh?: string | undefined;
}

/** Matches an error as storm-lab prints it. */
const ownLine = /^\s*✗ (SL-[A-Z-]+ .+)$/m;
const causePrefix = "Caused by: ";
/** A Java exception without a message of its own repeats its cause, after its class. */
const wrapperClasses = /^(?:(?:\w+\.)+[\w$]+: )+(?=(?:\w+\.)+[\w$]*(?:Exception|Error)\b)/;
const endPrefix = "The subprocess has ended: ";
/** The output of a subprocess within a Java exception. Source: ShellProcess, ShellBolt and ShellSpout of Storm 2.8. */
const subprocessOutput =
  /(?:Shell Process Exception: |Serializer Exception:|errorString:|launching multilang subprocess)(.*?)(?=\n\tat |\njava\.|$)/gs;
/** Storm has failed to read from a subprocess, or to write to it. */
const brokenPipe =
  /multilang\.NoOutputException|\tat org\.apache\.storm\.utils\.ShellProcess\.write|\.JsonSerializer\.write/;

/**
 * Returns the root cause and the user's file and line, after the outer exception's message if it has its own. For a
 * multilang component, returns the subprocess's last output, which Apache Storm embeds in a Java exception.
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
  const outer = first.trimEnd().replace(wrapperClasses, "");
  const text = first.includes(cause) ? outer : `${outer}; caused by ${cause}`;
  const location = findErrorLocation(error);
  return location === null ? text : `${text} (${location})`;
}

/** Returns the headline of a reported error in both languages. Only storm-lab's own errors are translated. */
export function describeReportedError({ error, headline_zh }: ReportedError): { en: string; zh: string } {
  const en = getErrorHeadline(error);
  if (headline_zh === undefined) return { en, zh: en };
  const location = findErrorLocation(error);
  return { en, zh: location === null ? headline_zh : `${headline_zh}（${location}）` };
}

/** Returns the field that carries a storm-lab error's Chinese headline to the views. Other errors have none. */
export function translateHeadline(thrown: unknown): { headline_zh?: string } {
  if (!isStormLabError(thrown)) return {};
  const { code, messages } = thrown;
  return { headline_zh: `${code} ${messages.what.zh}：${messages.why.zh}` };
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
