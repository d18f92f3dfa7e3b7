/** A grid of cells to draw on. It is a viewport onto a drawing that may be larger. */
import { displayWidth } from "../../../platform/i18n/index.ts";
import { type Line, type Span, span } from "../../cells.ts";

export class Canvas {
  /** The cells, row by row. A wide character is followed by a cell without text. */
  readonly #cells: Span[][];
  readonly #left: number;
  readonly #top: number;

  /** `left` and `top` are the viewport's offset in the drawing. */
  constructor(width: number, height: number, left = 0, top = 0) {
    this.#cells = Array.from({ length: height }, () => new Array<Span>(width).fill(span(" ")));
    this.#left = left;
    this.#top = top;
  }

  get lines(): Line[] {
    return this.#cells.map(joinCells);
  }

  /** Characters outside of the canvas are dropped. */
  write(x: number, y: number, ...spans: Line): void {
    const row = this.#cells[y - this.#top];
    if (row === undefined) return;
    let column = x - this.#left;
    for (const each of spans)
      for (const text of each.text.match(/.\p{M}*/gsu) ?? []) {
        const width = displayWidth(text);
        if (width > 0 && column >= 0 && column + width <= row.length) {
          row[column] = { ...each, text };
          row.fill({ ...each, text: "" }, column + 1, column + width);
        }
        column += width;
      }
  }
}

function joinCells(cells: readonly Span[]): Line {
  const spans: Span[] = [];
  for (const each of cells) {
    const last = spans.at(-1);
    if (last?.style === each.style && last.press === each.press)
      spans[spans.length - 1] = { ...last, text: last.text + each.text };
    else spans.push(each);
  }
  return spans;
}
