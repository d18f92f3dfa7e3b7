/** Shows each stack trace once, since a bolt may print the same one for each tuple. This code is pure. */
import { readJavaException } from "./java-exception.ts";

/** The lines that have followed a line in earlier traces. */
type Followers = Map<string, Followers>;

const frameLine = /^\s+at \S+\(/;
const innerLine = /^(\s+\.\.\. \d+ |\s*(Caused by|Suppressed): )/;
/** So many different lines are remembered. Further traces are shown each time. */
const linesMax = 20_000;

export class TraceFolder {
  /** True once a trace has been left out. */
  hasFolded = false;
  readonly #starts: Followers = new Map();
  /** The first lines of the traces so far. A trace with a new message keeps that line. */
  readonly #heads = new Set<string>();
  #lineCount = 0;
  /** Null means that the last line belongs to no trace. */
  #followers: Followers | null = null;
  /** The lines of the current trace, as long as it equals an earlier one. */
  #held: string[] = [];

  /** Takes a line, and returns the lines to show now. */
  add(line: string): string[] {
    const isInner = frameLine.test(line) || innerLine.test(line);
    if (isInner && this.#followers !== null) return this.#follow(this.#followers, line, line);
    const before = this.end();
    // Frames come first if the exception's message has several lines.
    const key = isInner ? line : readJavaException(line)[0]?.type;
    if (key === undefined) return [...before, line];
    const isKnown = isInner || this.#heads.has(line);
    if (this.#heads.size < linesMax) this.#heads.add(line);
    const shown = this.#follow(this.#starts, key, line);
    return [...before, ...shown, ...(isKnown ? [] : this.#held.splice(0))];
  }

  /** Ends the current trace, and returns what was held back of it. Call it after the last line, too. */
  end(): string[] {
    const held = this.#held.splice(0);
    this.#followers = null;
    if (!held.some((line) => frameLine.test(line))) return held;
    this.hasFolded = true;
    return [];
  }

  #follow(followers: Followers, key: string, line: string): string[] {
    const known = followers.get(key);
    this.#followers = known ?? new Map();
    this.#held.push(line);
    // An exception that was printed without its stack is not held back.
    if (known !== undefined && (known.size > 0 || followers !== this.#starts || frameLine.test(line))) return [];
    if (known === undefined && this.#lineCount++ < linesMax) followers.set(key, this.#followers);
    return this.#held.splice(0);
  }
}
