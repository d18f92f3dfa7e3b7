/** Routes key presses to prompts. Esc, `?` and Ctrl-C are intercepted and close the prompt. Early keys are buffered. */
import type { EventEmitter } from "node:events";
import type { Timer, Timers } from "../../runtime/index.ts";

export type PromptEnd = "back" | "help" | "redraw" | "interrupted";

/** The standard input of a terminal. */
export interface TerminalInput {
  setRawMode(on: boolean): unknown;
  on(event: "data", listener: (bytes: Uint8Array) => void): unknown;
  off(event: "data", listener: (bytes: Uint8Array) => void): unknown;
  resume(): unknown;
  pause(): unknown;
}

/** An arrow key begins with Esc, and its bytes may arrive separately over a slow connection. */
const escapeMs = 40;
/** The maximum number of buffered key presses. */
const waitingMax = 256;

// biome-ignore lint/suspicious/noControlCharactersInRegex: keys are control characters
const key = /\u001b(?:\[[0-9;]*[A-Za-z~]|O[A-Za-z])|[\s\S]/gu;

interface OpenPrompt {
  readonly prompt: EventEmitter;
  readonly end: (how: PromptEnd) => void;
  readonly kind: "plain" | "secret";
}

export class KeyRouter {
  readonly #input: TerminalInput;
  readonly #timers: Timers;
  readonly #decoder = new TextDecoder();
  #waiting: string[] = [];
  #escape: Timer | null = null;
  #open: OpenPrompt | null = null;
  #interrupted = false;

  constructor(input: TerminalInput, timers: Timers) {
    this.#input = input;
    this.#timers = timers;
    input.setRawMode(true);
    input.on("data", this.#onData);
    input.resume();
  }

  /** Forwards keys to `prompt` until a key closes the prompt. Enter is forwarded before it closes the prompt. */
  feed(prompt: EventEmitter, end: (how: PromptEnd) => void, kind: "plain" | "secret" = "plain"): void {
    this.#open = { prompt, end, kind };
    // A prompt listens only after it has been drawn.
    this.#timers.soon(() => this.#pump());
  }

  /** Handles Ctrl-C and similar events. */
  interrupt(): void {
    this.#interrupted = true;
    this.#pump();
  }

  /** Requests a redraw of the question. */
  redraw(): void {
    this.#finish("redraw");
  }

  close(): void {
    this.#escape?.cancel();
    this.#input.off("data", this.#onData);
    this.#input.setRawMode(false);
    this.#input.pause();
  }

  readonly #onData = (bytes: Uint8Array): void => {
    this.#escape?.cancel();
    this.#escape = null;
    const before = this.#waiting.at(-1) === esc ? (this.#waiting.pop() ?? "") : "";
    const pressed: readonly string[] = (before + this.#decoder.decode(bytes, { stream: true })).match(key) ?? [];
    this.#waiting = [...this.#waiting, ...pressed.filter((one) => one !== ctrlZ)].slice(0, waitingMax);
    if (pressed.includes(ctrlC) || pressed.includes(ctrlD)) this.#interrupted = true;
    this.#pump();
  };

  #pump(): void {
    while (this.#open !== null && (this.#waiting.length > 0 || this.#interrupted)) {
      if (this.#interrupted) {
        this.#finish("interrupted");
        return;
      }
      const [next = ""] = this.#waiting;
      if (next === esc && this.#waiting.length === 1 && this.#escape === null) {
        this.#escape = this.#timers.after(escapeMs, () => this.#pump());
        return;
      }
      this.#waiting.shift();
      const end = ends.get(next);
      // A password may contain question marks.
      if (end !== undefined && !(end === "help" && this.#open.kind === "secret")) {
        this.#finish(end);
        return;
      }
      const { prompt } = this.#open;
      if (next === "\r" || next === "\n") this.#open = null;
      prompt.emit("data", new TextEncoder().encode(next));
    }
  }

  #finish(how: PromptEnd): void {
    const open = this.#open;
    this.#open = null;
    this.#escape = null;
    open?.end(how);
  }
}

const esc = "\u001b";
/** The keys that close a prompt. Chinese keyboards type the full-width question mark. */
const ends: ReadonlyMap<string, PromptEnd> = new Map([
  [esc, "back"],
  ["?", "help"],
  ["？", "help"],
]);
const ctrlC = "\u0003";
/** Ctrl-D signals end of input, which would close a prompt without ever resolving it. */
const ctrlD = "\u0004";
/** Ctrl-Z would give the terminal to the shell without restoring it. */
const ctrlZ = "\u001a";
