/** Draws the text of a lab's step. The title and file names appear in the border. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { basename } from "../../../platform/base/paths.ts";
import { fitLine, type Line, span, toPlainText } from "../../cells.ts";
import { getSelectedRowIndex } from "../current-view.ts";
import type { ArrangeContext } from "../panes/arrange.ts";
import { createPane, createTextPane, frameSize, measure, type Pane, type SizedPane, wrapLine } from "../panes/pane.ts";
import type { DashboardTranslator } from "../view.ts";
import { showsIntro } from "./lab-view.ts";
import type { ActiveLab } from "./snapshot.ts";
import { buildBlockRows } from "./text-rows.ts";

const markerWidth = 2;

/** Creates the pane. Its `rowsMin` is the height without blank lines, which are dropped first when space is short. */
export function createStepPane(
  { model, view, state, t }: ArrangeContext,
  lab: ActiveLab,
  width: number,
): SizedPane & { readonly rowsMin: number } {
  const chosen = getSelectedRowIndex(view, state);
  const isScrolled = state.rows.lab !== undefined;
  const isAtTop = !isScrolled && !state.isHintNew && showsIntro(lab, model.commands);
  const all = view.rows.flatMap(({ cells, line = cells, target }, row) => {
    const isMarked = row === chosen && (isScrolled || target !== undefined);
    return wrapLine(line, width - frameSize - markerWidth).map((part, index) => {
      const spans = [span(isMarked && index === 0 ? "▸ " : "  "), ...part];
      return {
        row,
        line: spans.map(({ text, style }) => ({ ...span(text, isMarked ? "selected" : style), press: `row ${row}` })),
      };
    });
  });
  const compact = all.filter(({ line }) => toPlainText(line).trim() !== "");
  const pane: Pane = (columns, height) => {
    const room = height - frameSize;
    const lines = all.length <= room ? all : compact;
    const lastRow = state.isHintNew && !isScrolled ? view.rows.length : chosen;
    const start = isAtTop ? 0 : Math.max(0, lines.findLastIndex(({ row }) => row <= lastRow) + 1 - room);
    const arrows = `${start > 0 ? "↑" : ""}${start + room < lines.length ? "↓" : ""}`;
    const more = arrows === "" ? [] : [span(`${arrows} ${t("moreText")}  `, "warn")];
    const footer = [...more, ...renderFiles(lab, t)];
    const [title = [], note = []] = view.top ?? [];
    const options = {
      title,
      note,
      isChosen: true,
      footer: fitLine(footer, Math.min(measure(footer), columns - 2 * frameSize)),
    };
    const shown = lines.length === 0 ? [[span(` ${view.empty}`)]] : lines.slice(start).map(({ line }) => line);
    return createPane(options, () => shown)(columns, height);
  };
  return { pane, rows: all.length + frameSize, rowsMin: Math.max(1, compact.length) + frameSize };
}

/** Creates the pane with the lab's introduction and goals. */
export function createIntroPane({ title, page }: ActiveLab, t: DashboardTranslator): Pane {
  const lines = buildBlockRows(page.intro).map(({ cells, line = cells }) => line);
  const options = { title, footer: [span(t("anyKeyReturns"))], isChosen: true };
  return (width, height) => createTextPane(options, lines, width).pane(width, height);
}

function renderFiles({ stepFiles }: ActiveLab, t: DashboardTranslator): Line {
  if (stepFiles.length === 0) return [];
  const names = stepFiles.length === 1 ? stepFiles : stepFiles.map((file) => basename(file));
  return [span("e", "key"), span(` ${t("edit")} `), span(escapeControls(names.join(" ")), "bold")].map((each) => ({
    ...each,
    press: "e",
  }));
}
