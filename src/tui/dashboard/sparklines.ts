/** Draws the latest points of a topology's curves with one letter each. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import { formatShortNumber, type UiCurves } from "../../storm/client/index.ts";
import { type Line, span } from "../cells.ts";
import { cell, type DashboardTranslator, renderNumbers } from "./view.ts";

const blocks = "▁▂▃▄▅▆▇█";
/** These are three minutes. */
const pointsMax = 36;
const markLetters = { "worker-ended": "w", rebalance: "r", kill: "k", error: "e" } as const;

/** Shows the tuples a second of all components, or all curves of one. Each curve has its own scale. */
export function renderSparklines(curves: UiCurves | null, component: string | null, t: DashboardTranslator): Line[] {
  if (curves === null) return [];
  const rows = curves.components.flatMap(({ id, type, tuplesPerSecond, latencyMs, capacity }) => {
    if (component === null) return [renderRow(id, tuplesPerSecond)];
    if (id !== component) return [];
    const own = [renderRow(t("perSecond", { rate: "tuple" }), tuplesPerSecond), renderRow(t("latency"), latencyMs)];
    return type === "bolt" ? [...own, renderRow(t("capacity"), capacity, 1)] : own;
  });
  if (rows.length === 0) return [];
  const timesMs = curves.timesMs.slice(-pointsMax);
  const letters = timesMs.map(() => " ");
  for (const { atMs, kind } of curves.marks)
    if (atMs >= (timesMs[0] ?? 0)) letters[timesMs.findLastIndex((timeMs) => timeMs <= atMs)] = markLetters[kind];
  const marked = letters.join("");
  const title = component === null ? t("perSecond", { rate: "tuple" }) : "";
  if (marked.trim() === "") return renderNumbers([title, t("lastMinutes"), t("highest")], rows);
  const lines = renderNumbers([title, t("lastMinutes"), t("highest")], [...rows, ["", cell(marked, "warn"), ""]]);
  return [...lines, [span(t("markLetters"), "dim")]];
}

/** The scale reaches at least to `topMin`. */
function renderRow(name: string, all: readonly (number | null)[], topMin = Number.MIN_VALUE) {
  const values = all.slice(-pointsMax);
  const highest = Math.max(0, ...values.map((value) => value ?? 0));
  const toBlock = (value: number) => blocks[Math.round((value / Math.max(highest, topMin)) * (blocks.length - 1))];
  const line = values.map((value) => (value === null ? " " : toBlock(value))).join("");
  const peakText = highest < 10 ? `${Number(highest.toPrecision(2))}` : formatShortNumber(highest);
  return [escapeControls(name), cell(line.padStart(pointsMax), "accent"), peakText];
}
