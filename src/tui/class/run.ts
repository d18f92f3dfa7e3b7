/** Connects the board's parts: the class store, the keys and the screen. */

import { getErrorMessage } from "../../platform/base/index.ts";
import type { Language } from "../../platform/i18n/index.ts";
import { type Runtime, waitForAbort } from "../../runtime/index.ts";
import {
  type BoardLab,
  type ClassStore,
  encodeTable,
  formatResultsCsv,
  readMarks,
  resetPin,
} from "../../teaching/classroom/index.ts";
import { findKeyAt, paintLine, type Theme } from "../cells.ts";
import { openScreen, type Screen } from "../screen.ts";
import { type BoardFrame, renderBoardFrame } from "./frame.ts";
import { type BoardEffect, handleBoardKey } from "./handle-key.ts";
import { type BoardTranslator, getBoardTranslator } from "./messages.ts";
import { type BoardState, type ClassSnapshot, takeClassSnapshot } from "./state.ts";

export interface BoardOptions {
  readonly runtime: Runtime;
  readonly store: ClassStore;
  readonly labs: readonly BoardLab[];
  readonly stuckMs: number;
  readonly start: BoardState;
  readonly language: Language;
  readonly theme: Theme;
  readonly onlyAscii: boolean;
  /** Ends the board in an orderly way. */
  readonly signal: AbortSignal;
  /** Called once with a function that restores the terminal when the process ends, for whatever reason. */
  readonly onOpen: (restore: () => void) => void;
}

const pollIntervalMs = 1000;

export async function runClassBoard(options: BoardOptions): Promise<void> {
  using board = new ClassBoard(options);
  await board.run();
}

class ClassBoard implements Disposable {
  readonly #options: BoardOptions;
  readonly #t: BoardTranslator;
  readonly #screen: Screen;
  readonly #left = new AbortController();
  #state: BoardState;
  #frame: BoardFrame = { lines: [], cursor: null };
  /** Tasks run one at a time, because they share the store. */
  #work: Promise<void> = Promise.resolve();

  constructor(options: BoardOptions) {
    this.#options = options;
    this.#t = getBoardTranslator(options.language);
    this.#state = options.start;
    this.#screen = openScreen({
      onKey: (key) => this.#onKey(key),
      onClick: (x, y) => {
        const key = findKeyAt(this.#frame.lines, x, y);
        if (key !== null) this.#onKey(key);
      },
      onResize: () => this.#paint(),
    });
    options.onOpen(() => this.#screen.close());
    this.#screen.useMouse(true);
  }

  [Symbol.dispose](): void {
    this.#screen.close();
  }

  async run(): Promise<void> {
    const { runtime, signal, store } = this.#options;
    this.#paint();
    const pollTimer = runtime.timers.every(pollIntervalMs, () => this.#runTask(() => store.refresh()));
    await waitForAbort(AbortSignal.any([signal, this.#left.signal]));
    pollTimer.cancel();
    await this.#work;
  }

  get #snapshot(): ClassSnapshot {
    const { store, labs, stuckMs, runtime } = this.#options;
    return takeClassSnapshot(store, labs, stuckMs, runtime.clock.nowMs());
  }

  #onKey(key: string): void {
    const { state, effects } = handleBoardKey(this.#state, key, this.#snapshot, this.#t);
    this.#state = state;
    for (const effect of effects) this.#runEffect(effect);
    this.#paint();
  }

  #runEffect(effect: BoardEffect): void {
    if (effect.kind === "quit") this.#left.abort();
    else if (effect.kind === "redraw") this.#screen.forget();
    else if (effect.kind === "say") this.#runTask(() => this.#options.store.postNote(effect.note));
    else if (effect.kind === "reset-pin") this.#runTask(() => this.#resetPin(effect.student, effect.names));
    else this.#runTask(() => this.#writeTable());
  }

  async #resetPin(student: string, names: string): Promise<void> {
    const code = await resetPin(this.#options.runtime, this.#options.store, student);
    this.#state = { ...this.#state, message: this.#t("pinReset", { names, code }) };
  }

  #runTask(work: () => Promise<void>): void {
    this.#work = this.#work
      .then(work)
      .catch((error: unknown) => {
        this.#state = { ...this.#state, message: getErrorMessage(error) };
      })
      .then(() => this.#paint());
  }

  /** Writes the table into the folder in which the board was opened. */
  async #writeTable(): Promise<void> {
    const { runtime, store, labs } = this.#options;
    const file = `class-${new Date(runtime.clock.nowMs()).toISOString().slice(0, 16).replace(":", "-")}.csv`;
    const table = formatResultsCsv(
      { students: store.rows, labs, isAnonymous: this.#state.isAnonymous },
      await readMarks(runtime, store),
    );
    await runtime.fs.writeFile(file, encodeTable(table));
    this.#state = { ...this.#state, message: this.#t("wrote", { file }) };
  }

  #paint(): void {
    if (this.#left.signal.aborted) return;
    this.#frame = renderBoardFrame(this.#snapshot, this.#state, this.#screen, this.#t);
    const { theme, onlyAscii } = this.#options;
    this.#screen.paint(
      this.#frame.lines.map((line) => paintLine(line, theme, onlyAscii)),
      this.#frame.cursor,
    );
  }
}
