/** Shows what a command waits for, and for how long, in one line below its output. */
import { stripVTControlCharacters } from "node:util";
import { addClock, clockAfterMs, escapeControls, formatPhaseLine } from "../platform/base/index.ts";
import { type Language, type Text, truncateLine } from "../platform/i18n/index.ts";
import type { Timer } from "../runtime/index.ts";

type Stream = Pick<NodeJS.WriteStream, "write" | "writable" | "isTTY" | "columns">;

export interface StatusLineOptions {
  /** `terminal` draws the line on standard error. `parent` reports it to the process that reads the output. */
  readonly target: "terminal" | "parent" | "none";
  readonly language: Language;
  readonly stdout: Stream;
  readonly stderr: Stream;
  readonly nowMs: () => number;
  /** Starts a timer that does not keep the process alive. */
  readonly repeat: (periodMs: number, callback: () => void) => Timer;
}

const tickMs = 250;
const eraseLine = "\r\u001b[K";
const clockColumns = " 00:00 ".length;

export class StatusLine {
  readonly #options: StatusLineOptions;
  readonly #write: (text: string) => void;
  #timer: Timer | null = null;
  #startedMs = 0;
  #phase = "";
  #detail: string | null = null;
  #shown = "";
  /** False while other output has an unfinished line, such as a prompt. */
  #isLineFree = true;

  /** On a terminal, it wraps the streams' `write`, so that all output of this process erases the line first. */
  constructor(options: StatusLineOptions) {
    const { target, stdout, stderr } = options;
    this.#options = options;
    this.#write = stderr.write.bind(stderr);
    if (target === "terminal") for (const stream of [stdout, stderr]) if (stream.isTTY) this.#watch(stream);
  }

  /** Starts the clock, which runs until `end`. A terminal shows nothing of a short wait. */
  begin(phase: Text): void {
    const { target, nowMs, repeat } = this.#options;
    if (target === "none") return;
    this.#startedMs = nowMs();
    this.#timer ??= repeat(tickMs, () => this.#update());
    this.setPhase(phase);
  }

  /** Has no effect unless the clock runs, so shared code may call it in any command. */
  setPhase(phase: Text): void {
    if (this.#timer === null) return;
    this.#phase = phase[this.#options.language];
    this.#update();
  }

  /**
   * Like `setPhase`, for a phase in which a child process writes to the terminal. Nothing could erase the line before
   * that output, so a terminal gets an ordinary line without a clock.
   */
  setChildPhase(phase: Text): void {
    const { target, language, stderr } = this.#options;
    if (target === "terminal" && this.#timer !== null) {
      this.#phase = "";
      stderr.write(`${phase[language]}\n`);
    } else this.setPhase(phase);
  }

  /** Shows a bar or a count in place of the phase. Null removes it. */
  setDetail(detail: string | null): void {
    this.#detail = detail;
    // A parent gets the frequent changes only at each tick.
    if (this.#options.target === "terminal") this.#update();
  }

  end(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#phase = "";
    this.#detail = null;
    this.#show("");
  }

  #update(): void {
    const { target, nowMs, stderr } = this.#options;
    const text = escapeControls(this.#detail ?? this.#phase);
    const waitedMs = this.#timer === null ? 0 : nowMs() - this.#startedMs;
    const isDue = this.#detail !== null || (text !== "" && waitedMs >= clockAfterMs);
    if (target === "parent") this.#show(text);
    else if (this.#isLineFree)
      this.#show(isDue ? addClock(truncateLine(text, (stderr.columns || 80) - clockColumns), waitedMs) : "");
  }

  #show(text: string): void {
    const { target, stderr } = this.#options;
    if (text === this.#shown || !stderr.writable) return;
    this.#shown = text;
    this.#write(target === "parent" ? formatPhaseLine(text) : `${eraseLine}${text}`);
  }

  #watch(stream: Stream): void {
    const write = stream.write.bind(stream) as (...args: unknown[]) => boolean;
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      this.#show("");
      // The time at a prompt is not a wait.
      if (!this.#isLineFree) this.#startedMs = this.#options.nowMs();
      const text = typeof chunk === "string" ? chunk : String.fromCharCode(...chunk.subarray(-1));
      this.#isLineFree = text.endsWith("\n") || (this.#isLineFree && stripVTControlCharacters(text).trim() === "");
      return write(chunk, ...rest);
    };
  }
}
