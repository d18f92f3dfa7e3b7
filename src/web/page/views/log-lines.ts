/** Divides an excerpt of a log into lines, and finds their levels and matches. This code is pure. */

export interface LogLine {
  /** The position in the log, in bytes. */
  readonly offset: number;
  readonly text: string;
}

export interface LogPlace {
  readonly start: number;
  readonly match?: LogLine;
}

const encoder = new TextEncoder();

/** Skips the first line of an excerpt, because it is usually incomplete. */
export function splitLines({ text, start }: { readonly text: string; readonly start: number }): LogLine[] {
  let end = start;
  const lines = text.split("\n").map((line) => {
    const offset = end;
    end += encoder.encode(line).length + 1;
    return { offset, text: line };
  });
  return start === 0 ? lines : lines.slice(1);
}

/** Takes the nearest line with the text, because a character that is cut in two shifts the offsets a little. */
export function findMatchLine(lines: readonly LogLine[], match: LogLine): LogLine | undefined {
  const measure = ({ offset, text }: LogLine) =>
    Math.max(0, offset - match.offset, match.offset - offset - encoder.encode(text).length);
  return lines
    .filter(({ text }) => splitAtMatches(text, match.text).length > 1)
    .sort((a, b) => measure(a) - measure(b))[0];
}

/** Every time zone is a multiple of this away from UTC. */
const zoneStepSecs = 900;
/** An error is reported within this time after it was logged. */
const reportDelaySecs = 2;

/**
 * Returns the last match that was logged at about `atMs`, or else the last of all. The log's time zone is unknown, so
 * only minutes and seconds are compared.
 */
export function findMatchAt<Match extends { readonly beforeString: string }>(
  matches: readonly Match[],
  atMs: number | undefined,
): Match | undefined {
  if (atMs === undefined) return matches.at(-1);
  const isAtTime = ({ beforeString }: Match) => {
    const [, minutes, seconds] = [...beforeString.matchAll(/\d\d:(\d\d):(\d\d)\.\d{3}/g)].at(-1) ?? [];
    return (atMs / 1000 - 60 * Number(minutes) - Number(seconds)) % zoneStepSecs <= reportDelaySecs;
  };
  return matches.filter(isAtTime).at(-1) ?? matches.at(-1);
}

/** The matches have the odd indexes. */
export function splitAtMatches(text: string, sought: string): string[] {
  return sought === "" ? [text] : text.split(new RegExp(`(${sought.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")})`, "i"));
}

/** Storm's layout puts the level in brackets, and ZooKeeper's between spaces. The message may name other levels. */
export function getLevel(line: string): "bad" | "warn" | "" {
  const level = /[[ ](TRACE|DEBUG|INFO|WARN|ERROR|FATAL)[\] ]/.exec(line)?.[1];
  if (level === "WARN") return "warn";
  return level === "ERROR" || level === "FATAL" ? "bad" : "";
}
