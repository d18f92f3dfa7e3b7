/** Draws the text of a lab's step, and the lab's introduction. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { basename } from "../../../platform/base/paths.ts";
import { pageColumns } from "../../../teaching/lab-engine/index.ts";
import { fitLine, type Line, span, toPlainText } from "../../cells.ts";
import type { DashboardTranslator } from "../messages.ts";
import type { ArrangeContext } from "../panes/arrange-context.ts";
import { createPane, frameSize, measure, type Pane, type SizedPane } from "../panes/pane.ts";
import type { ActiveLab } from "./snapshot.ts";
import { type EditChoice, findEditChoice } from "./step-files.ts";
import { findCursor, isRowVisible, type StepText } from "./step-text.ts";
import { buildBlockRows, wrapRow } from "./text-rows.ts";

/** Longer lines are hard to read. */
const textWidthMax = 100;
const cursorWidth = 2;

/** Returns the width of the text in a pane. It has a right margin, unless a diagram needs that cell. */
export function getTextWidth(paneWidth: number): number {
  const room = paneWidth - frameSize - cursorWidth;
  return room === pageColumns ? room : Math.min(textWidthMax, room - 1);
}

/** If the cursor's command is scrolled out of sight, the bottom border shows it. */
export function createStepPane({ model, view, state, t }: ArrangeContext, lab: ActiveLab, text: StepText): Pane {
  const { lines, top, room } = text;
  const cursor = findCursor(view, state);
  const shown = lines.slice(top, top + room).map(({ row, line }, index): Line => {
    if (view.rows[row]?.target === undefined) return [span("  "), ...line];
    const marker = row === cursor && lines[top + index - 1]?.row !== row ? "▸ " : "  ";
    return [span(marker), ...line].map(({ text, style }) => ({
      ...span(text, row === cursor ? "selected" : style),
      press: `row ${row}`,
    }));
  });
  const arrows = `${top > 0 ? "↑" : ""}${top + room < lines.length ? "↓" : ""}`;
  const more = arrows === "" ? [] : [span(arrows, "key"), span(` ${t("moreText")}`, "warn")];
  const hidden = cursor === null || isRowVisible(text, cursor) ? undefined : view.rows[cursor];
  const pinned = hidden && [{ ...span(`▸ ${toPlainText(hidden.cells).trim()}`, "selected"), press: "enter" }];
  const [title = [], progress = []] = view.top ?? [];
  return (width, height) => {
    // Beside a long title, only the step's number remains, without the marks before it.
    const note = measure(title) + measure(progress) + 3 * frameSize < width ? progress : progress.slice(-1);
    const left = pinned ?? renderEditChoice(findEditChoice(model, lab), t);
    const footer = fitLine(left, Math.min(measure(left), width - 2 * frameSize - measure(more) - 3));
    const options = { title, note, footer, footerNote: more, isChosen: true };
    return createPane(options, () => (lines.length === 0 ? [[span(` ${view.empty}`)]] : shown))(width, height);
  };
}

/** Creates the pane with the lab's introduction and goals. `footer` gets true if the text is cut off. */
export function createIntroPane(
  { title, page }: ActiveLab,
  width: number,
  footer: (isCut: boolean) => Line,
): SizedPane {
  const lines = buildBlockRows(page.intro)
    .flatMap((row) => wrapRow(row, getTextWidth(width)))
    .map((line) => [span("  "), ...line]);
  const rows = lines.length + frameSize;
  const pane: Pane = (columns, height) =>
    createPane({ title, footer: footer(height < rows) }, () => lines)(columns, height);
  return { pane, rows };
}

function renderEditChoice(choice: EditChoice, t: DashboardTranslator): Line {
  if (choice.kind === "any") return [];
  const names = choice.files.map((file) => basename(file)).join(" ");
  return [
    span("e", "key"),
    span(` ${t(choice.kind === "new" ? "create" : "edit")} `),
    span(escapeControls(choice.line === undefined ? names : `${names}:${choice.line}`), "bold"),
  ].map((each) => ({ ...each, press: "e" }));
}
