/** Draws each node as a pane with its daemons and its slots. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { fit, type Line, type Span, span } from "../../cells.ts";
import type { ClusterModel } from "../model.ts";
import { listSlots } from "../overview-view.ts";
import type { DashboardTranslator, Row, View } from "../view.ts";
import { createPane, frameSize, type Pane, placeSideBySide, type SizedPane, stack } from "./pane.ts";

/** `✗ ZooKeeper not serving` fits into this. */
const paneWidthMin = 26;
/** A slot shows its topology only if it has this width. */
const slotWidthMin = 18;
const slotRowsMax = 2;

/** `view` is the overview, with a row for each node. Returns null if the panes need more than `rowsMax` rows. */
export function createNodePanes(
  model: ClusterModel,
  view: View,
  { chosen, width, rowsMax }: { readonly chosen: number; readonly width: number; readonly rowsMax: number },
  t: DashboardTranslator,
): SizedPane | null {
  const bandCount = Math.ceil(view.rows.length / Math.max(1, Math.floor(width / paneWidthMin)));
  if (bandCount === 0 || bandCount * (frameSize + 1) > rowsMax) return null;
  const perBand = Math.ceil(view.rows.length / bandCount);
  const inner = Math.floor(width / perBand) - frameSize;
  const nodes = view.rows.map((row, index) => {
    const lines = [...renderDaemons(row, view), ...renderServices(model, row), ...renderSlots(model, row, inner, t)];
    return { pane: createNodePane(row, lines, index, index === chosen), rows: Math.max(1, lines.length) + frameSize };
  });
  const bands = Array.from({ length: Math.ceil(nodes.length / perBand) }, (_, band) => {
    const own = nodes.slice(band * perBand, (band + 1) * perBand);
    return { pane: placeSideBySide(own.map(({ pane }) => pane)), rows: Math.max(...own.map(({ rows }) => rows)) };
  });
  const rows = bands.reduce((sum, band) => sum + band.rows, 0);
  return rows > rowsMax ? null : { pane: stack(...bands), rows };
}

function createNodePane({ cells }: Row, lines: readonly Line[], index: number, isChosen: boolean): Pane {
  const title = [span(`${isChosen ? "▸ " : ""}${cells[0]?.text ?? ""}`, "heading")];
  const style = cells.some((each) => each.style === "bad") ? "bad" : "frame";
  const pane = createPane({ title, isChosen, style }, () => lines);
  return (width, height) => pane(width, height).map((line) => line.map((each) => ({ ...each, press: `row ${index}` })));
}

/** The cells between the name and the slots are those of the daemons. Each has a mark and a state. */
function renderDaemons({ cells }: Row, { columns }: View): Line[] {
  return cells.slice(1, -1).flatMap(({ text, style }, index): Line[] => {
    const [mark, ...state] = text.split(" ");
    if (state.length === 0) return [];
    return [
      [span(` ${mark} `, style), span(columns[index + 1]?.title ?? "", "bold"), span(` ${state.join(" ")}`, style)],
    ];
  });
}

function renderServices({ services = [] }: ClusterModel, { host }: Row): Line[] {
  const line = services
    .filter((service) => service.host === host)
    .flatMap(({ name, isRunning }) => [isRunning ? span(" ● ", "good") : span(" ✗ ", "bad"), span(name, "bold")]);
  return line.length === 0 ? [] : [line];
}

/** If there is no room for a field for each slot, the row's own short form is shown. */
function renderSlots(model: ClusterModel, { host = "", cells }: Row, width: number, t: DashboardTranslator): Line[] {
  const { used, free } = listSlots(model, host);
  const count = used.length + free;
  if (count === 0) return [];
  const perRow = Math.min(count, Math.floor((width - 1) / slotWidthMin));
  if (count > perRow * slotRowsMax) return [(cells.at(-1)?.text ?? "").split(" ").flatMap(renderShortSlot)];
  const rows = Math.ceil(count / perRow);
  const columns = Math.ceil(count / rows);
  const slotWidth = Math.floor((width - 1) / columns) - 1;
  const slots: Span[] = [
    ...used.map(({ port, isAlive, topology }) =>
      span(
        fit(`${isAlive ? "■" : "✗"}${port} ${escapeControls(topology)}`, slotWidth),
        isAlive ? "goodField" : "badField",
      ),
    ),
    ...Array.from({ length: free }, () => span(fit(`□ ${t("freeSlot")}`, slotWidth))),
  ];
  return Array.from({ length: rows }, (_, row) =>
    slots.slice(row * columns, (row + 1) * columns).flatMap((slot) => [span(" "), slot]),
  );
}

function renderShortSlot(text: string): Span[] {
  return text === "" ? [] : [span(" "), span(text, getMarkStyle(text))];
}

function getMarkStyle(text: string): "goodField" | "badField" | "plain" {
  if (text.startsWith("■")) return "goodField";
  return text.startsWith("✗") ? "badField" : "plain";
}
