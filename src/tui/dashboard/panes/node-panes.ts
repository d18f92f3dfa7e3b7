/** Draws each node as a pane with its daemons and its slots. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import type { DescribedDaemon } from "../../../storm/health/report.ts";
import { fit, type Line, type Span, span } from "../../cells.ts";
import type { DashboardTranslator } from "../messages.ts";
import type { ClusterModel } from "../model.ts";
import { describeDaemon, listSlots, mainRoles, renderSlotsCell } from "../overview-view.ts";
import { getDaemonMark } from "../problem-marks.ts";
import type { Row, View } from "../view.ts";
import { createPane, frameSize, measure, type Pane, placeSideBySide, type SizedPane, stack } from "./pane.ts";

/** Wide enough for `✗ ZooKeeper not serving`. */
const paneWidthMin = 26;
/** The minimum width at which a slot shows its topology's name. */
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
    const lines = [...renderDaemons(model, row, inner, t), ...renderSlots(model, row, inner, t)];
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

/**
 * Renders a node's daemons. Nimbus, supervisor and ZooKeeper each get a line with their state; the rest share lines.
 */
function renderDaemons(model: ClusterModel, { node, host }: Row, width: number, t: DashboardTranslator): Line[] {
  const daemons = model.health.daemons.filter((each) => each.node === (node ?? host));
  const render = (daemon: DescribedDaemon): Line => {
    const [mark, style] = getDaemonMark(model, daemon);
    const state = escapeControls(` ${describeDaemon(model, daemon, t)}`.trimEnd());
    return [span(` ${mark} `, style), span(escapeControls(daemon.title), "bold"), span(state, style)];
  };
  const shared: Line[] = [];
  for (const line of daemons.filter(({ role }) => !mainRoles.includes(role)).map(render)) {
    const fits = measure([...(shared.at(-1) ?? []), ...line]) <= width;
    shared.push(fits ? [...(shared.pop() ?? []), ...line] : line);
  }
  return [...mainRoles.flatMap((role) => daemons.filter((each) => each.role === role)).map(render), ...shared];
}

/** Renders a label per slot, or the table row's compact form if the labels do not fit. */
function renderSlots(model: ClusterModel, { host = "" }: Row, width: number, t: DashboardTranslator): Line[] {
  const { used, free } = listSlots(model, host);
  const count = used.length + free;
  if (count === 0) return [];
  const perRow = Math.min(count, Math.floor((width - 1) / slotWidthMin));
  if (count > perRow * slotRowsMax) return [renderSlotsCell(model, host).text.split(" ").flatMap(renderShortSlot)];
  const rows = Math.ceil(count / perRow);
  const columns = Math.ceil(count / rows);
  const slotWidth = Math.floor((width - 1) / columns) - 1;
  const slots: Span[] = [
    ...used.map(({ port, mark, topology }) =>
      span(fit(`${mark}${port} ${escapeControls(topology)}`, slotWidth), getMarkStyle(mark)),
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
