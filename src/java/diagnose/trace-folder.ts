/** Shows each stack trace once, since a bolt may print the same one for each tuple. This code is pure. */
import { readJavaException } from "./java-exception.ts";

/** A trie of the lines of earlier traces. */
type Followers = Map<string, Followers>;

const frameLine = /^\s+at \S+\(/;
const innerLine = /^(\s+\.\.\. \d+ |\s*(Caused by|Suppressed): )/;
/** The maximum number of distinct lines to remember. Beyond it, new traces are shown every time. */
const linesMax = 20_000;

export class TraceFolder {
  /** True once a trace has been left out. */
  hasFolded = false;
  readonly #starts: Followers = new Map();
  /** The first lines of earlier traces. If a repeated trace has a new message, that line is still shown. */
  readonly #heads = new Set<string>();
  #lineCount = 0;
  /** The current node in the trie, or null if the last line was not part of a trace. */
  #followers: Followers | null = null;
  /** The lines of the current trace, as long as it equals an earlier one. */
  #held: string[] = [];

  /** Takes a line, and returns the lines to show now. */
  add(line: string): string[] {
    const isInner = frameLine.test(line) || innerLine.test(line);
    if (isInner && this.#followers !== null) return this.#follow(this.#followers, line, line);
    const before = this.end();
    // A trace is keyed by its exception type or, if a multi-line message hid its start, by its first frame.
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
    // Hold back lines that repeat an earlier trace. Always show an exception that was printed without a stack.
    if (known !== undefined && (known.size > 0 || followers !== this.#starts || frameLine.test(line))) return [];
    if (known === undefined && this.#lineCount++ < linesMax) followers.set(key, this.#followers);
    return this.#held.splice(0);
  }
}
