/** Redraws a table in place on a terminal. Other output scrolls above it. */
import { escapeControls } from "../../../../platform/base/index.ts";
import { truncateLine, wrapText } from "../../../../platform/i18n/index.ts";
import type { Timer, Timers } from "../../../../runtime/index.ts";
import type { TopologyReport } from "../../../../storm/local/index.ts";
import type { Terminal } from "../../../command.ts";
import type { CommandTranslator } from "../../shared/texts.ts";
import { type Components, countHandled, renderComponentTable, renderResults, renderWatermarks } from "./report-text.ts";

/** Printed lines are buffered for this long, because redrawing is slow. */
const printMs = 50;
const printedMax = 16 * 1024;
const clearBelow = "\u001b[J";

export interface LiveTableOptions {
  readonly terminal: Terminal;
  readonly timers: Timers;
  /** The topology's name. */
  readonly name: string;
  /** The component ids in the order of the rows. */
  readonly flow: readonly string[];
  readonly t: CommandTranslator;
}

export class LiveTable {
  readonly #options: LiveTableOptions;
  #printed = "";
  #flushing: Timer | null = null;
  #drawn: readonly string[] = [];
  #before: { readonly components: Components; readonly seconds: number } = { components: {}, seconds: 0 };

  constructor(options: LiveTableOptions) {
    this.#options = options;
  }

  /** Buffers lines for printing above the table. */
  print(text: string): void {
    this.#printed += text;
    if (this.#printed.length > printedMax) this.#flush();
    else this.#flushing ??= this.#options.timers.after(printMs, () => this.#flush());
  }

  /** Redraws the table, with the rates since the previous draw. */
  draw({ components, ...values }: TopologyReport, seconds: number): void {
    const before = this.#before;
    const spanSeconds = Math.max(0.001, seconds - before.seconds);
    const getRate = (id: string) => (countHandled(components[id]) - countHandled(before.components[id])) / spanSeconds;
    this.#before = { components, seconds };
    const { t, terminal } = this.#options;
    const watermarks = renderWatermarks(components, t).flatMap((line) => wrapText(line, terminal.columns - 1));
    this.#show(this.#renderTable(components, getRate, seconds), [...watermarks, ...renderResults(values, t)]);
  }

  /** Draws the final table, with the mean rates of the whole run. */
  end({ components, ...values }: TopologyReport, seconds: number): void {
    const getRate = (id: string) => countHandled(components[id]) / Math.max(0.001, seconds);
    this.#show(this.#renderTable(components, getRate, seconds), renderResults(values, this.#options.t));
    this.#drawn = [];
    this.restore();
  }

  /** Leaves the screen as it is, and shows the cursor again. */
  restore(): void {
    this.#flush();
    this.#options.terminal.showCursor();
  }

  #flush(): void {
    this.#flushing?.cancel();
    this.#flushing = null;
    if (this.#printed === "") return;
    const text = this.#printed;
    this.#printed = "";
    this.#options.terminal.write(`${this.#rewind()}${text}${this.#drawn.map((line) => `${line}\n`).join("")}`);
  }

  #renderTable(components: Components, getRate: (id: string) => number, seconds: number): string[] {
    const { flow, terminal, name, t } = this.#options;
    const rows = renderComponentTable(components, flow, getRate, terminal.columns, t);
    return ["", `${escapeControls(name)}  ${t("elapsed", { seconds: seconds.toFixed(1) })}`, ...rows, ""];
  }

  #show(above: readonly string[], below: readonly string[]): void {
    const { terminal } = this.#options;
    // Lines that have scrolled off the screen cannot be replaced.
    const lines = [...above, ...below]
      .slice(0, terminal.rows - 1)
      .map((line) => truncateLine(line, terminal.columns - 1));
    terminal.hideCursor();
    this.#flush();
    terminal.write(`${this.#rewind()}${lines.map((line) => `${line}\n`).join("")}`);
    this.#drawn = lines;
  }

  #rewind(): string {
    return this.#drawn.length === 0 ? "" : `\u001b[${this.#drawn.length}A\r${clearBelow}`;
  }
}
