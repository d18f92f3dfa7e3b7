/**
 * Draws the wizard. If there is room, cluster.yaml is shown next to the questions.
 * Otherwise the output is line by line.
 */
import { displayWidth, wrapText } from "../../platform/i18n/index.ts";
import type { Answers } from "./answers.ts";
import type { Draft } from "./draft.ts";
import type { PromptStyle } from "./prompts.ts";
import type { Question } from "./questions.ts";
import type { WizardTranslator } from "./texts.ts";
import { changeLines, formatAnsweredLine, renderPaneLines } from "./view.ts";

export type WizardColour = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";

export interface WizardTerminal {
  readonly write: (text: string) => void;
  readonly style: (colour: WizardColour, text: string) => string;
  readonly columns: number;
  readonly rows: number;
}

/** The texts above a question. */
export interface QuestionHeader {
  readonly title: string;
  readonly answered: readonly Question[];
  readonly notes: readonly string[];
  readonly warnings: readonly string[];
  readonly fault: string | null;
  /** Commands for the user to copy, each below its notes. They are not wrapped, and the side pane is hidden. */
  readonly commands?: readonly { readonly notes: readonly string[]; readonly command: string }[];
}

export class Screen {
  readonly #terminal: WizardTerminal;
  readonly #draft: Draft;
  readonly #t: WizardTranslator;
  readonly #ascii: boolean;
  #wide = false;
  #shown: { answers: Answers; question: Question | null } | null = null;
  #answeredShown = 0;
  #titleShown = "";
  #notesShown: readonly string[] = [];

  constructor(terminal: WizardTerminal, draft: Draft, t: WizardTranslator, ascii: boolean) {
    this.#draft = draft;
    this.#terminal = terminal;
    this.#t = t;
    this.#ascii = ascii;
    this.#fit();
  }

  /** True if resizing the terminal requires a redraw. Line-by-line output is never redrawn. */
  get dependsOnSize(): boolean {
    return this.#wide || isWide(this.#terminal);
  }

  /** Draws the texts above the next prompt. */
  showQuestion(answers: Answers, question: Question | null, above: QuestionHeader): void {
    const { commands = [] } = above;
    this.#fit(commands.length === 0);
    this.#shown = { answers, question };
    const terminal = this.#terminal;
    if (this.#wide) {
      terminal.write(`${esc}[2J${esc}[H`);
      this.printLines([this.#paint("bold", above.title), ""]);
      for (const answered of above.answered) this.#printAnswered(answers, answered);
      if (above.answered.length > 0) this.printLines([""]);
    } else {
      const changed = above.answered.length > this.#answeredShown ? above.answered.at(-1) : undefined;
      if (changed !== undefined) this.#printChange(answers, changed);
      this.#answeredShown = above.answered.length;
      // If a question is repeated after help or an error, its title is already there.
      if (above.title !== this.#titleShown) this.printLines(["", this.#paint("dim", above.title)]);
      this.#titleShown = above.title;
    }
    for (const { notes, command } of commands) {
      for (const note of notes) this.#printText("yellow", note);
      this.printLines(["", command, ""]);
    }
    for (const note of above.notes) if (this.#wide || !this.#notesShown.includes(note)) this.#printText("dim", note);
    this.#notesShown = above.notes;
    for (const warning of above.warnings) this.#printText("yellow", `! ${warning}`);
    if (this.#wide && above.notes.length + above.warnings.length > 0) this.printLines([""]);
    if (above.fault !== null) this.#printText("red", `${this.#ascii ? "x" : "✗"} ${above.fault}`);
  }

  /** Prints lines without wrapping them, such as a table. */
  printLines(lines: readonly string[]): void {
    this.#terminal.write(lines.map((line) => `${line}\n`).join(""));
  }

  /** Shows what the highlighted answer would change. */
  preview(answers: Answers): void {
    if (this.#shown !== null) this.#shown = { ...this.#shown, answers };
  }

  getPromptStyle(): PromptStyle {
    const terminal = this.#terminal;
    const ascii = this.#ascii;
    const wide = this.#wide;
    const colours = { ask: "bold", pointed: "cyan", quiet: "dim" } as const;
    return {
      ascii,
      columns: this.#columns,
      style: (kind, text) => this.#paint(colours[kind], text),
      write: (text) => {
        terminal.write(text);
        if (wide) terminal.write(this.#renderPane());
      },
    };
  }

  /** Leaves the alternate screen if it was used, and shows the cursor. */
  close(): void {
    if (this.#wide) this.#terminal.write(`${esc}[?1049l`);
    this.#terminal.write(`${esc}[?25h`);
  }

  #fit(allowsPane = true): void {
    const terminal = this.#terminal;
    if (this.#wide === (allowsPane && isWide(terminal))) return;
    this.#wide = !this.#wide;
    this.#titleShown = "";
    this.#notesShown = [];
    terminal.write(`${esc}[?1049${this.#wide ? "h" : "l"}`);
  }

  get #columns(): number {
    const { columns } = this.#terminal;
    return this.#wide ? columns - computePaneWidth(columns) - gutter : columns - 1;
  }

  #printText(colour: WizardColour, text: string): void {
    this.printLines(wrapText(text, this.#columns).map((line) => this.#paint(colour, line)));
  }

  #printAnswered(answers: Answers, question: Question): void {
    const { name, answer } = formatAnsweredLine(answers, question, this.#t);
    const mark = this.#paint("green", this.#ascii ? "ok" : "✓");
    const [first = "", ...rest] = wrapText(answer, this.#columns - answerIndent);
    const padding = " ".repeat(Math.max(1, nameColumns - displayWidth(name)));
    this.printLines([`${mark} ${name}${padding}${first}`, ...rest.map((line) => `${" ".repeat(answerIndent)}${line}`)]);
  }

  #printChange(answers: Answers, question: Question): void {
    this.#printAnswered(answers, question);
    this.printLines(
      changeLines(this.#draft, answers, question, this.#t, this.#columns - 2).map((line) =>
        this.#paint("dim", `  ${line}`),
      ),
    );
  }

  /** Renders the side pane. It must be repainted after each key, because prompts clear whole lines. */
  #renderPane(): string {
    if (this.#shown === null) return "";
    const { columns, rows } = this.#terminal;
    const width = computePaneWidth(columns);
    const bar = this.#ascii ? "|" : "│";
    const lines = renderPaneLines(this.#draft, this.#shown.answers, this.#shown.question, this.#t, width - 2).slice(
      0,
      rows - 1,
    );
    const painted = Array.from({ length: Math.min(rows - 1, paneRows) }, (_, index) => {
      const line = lines[index];
      const text = line?.marked ? this.#paint("cyan", line.text) : (line?.text ?? "");
      return `${esc}[${index + 1};${columns - width + 1}H${esc}[K${this.#paint("dim", bar)} ${text}`;
    });
    return `${esc}7${painted.join("")}${esc}8`;
  }

  #paint(colour: WizardColour, text: string): string {
    return text === "" ? "" : this.#terminal.style(colour, text);
  }
}

const esc = "\u001b";
const wideColumns = 100;
const wideRows = 24;
const gutter = 2;
/** Enough rows for cluster.yaml, the resource estimate, and the command. */
const paneRows = 30;
const nameColumns = 8;
const answerIndent = nameColumns + 2;

function isWide({ columns, rows }: WizardTerminal): boolean {
  return columns >= wideColumns && rows >= wideRows;
}

function computePaneWidth(columns: number): number {
  return Math.max(40, Math.floor(columns * 0.4));
}
