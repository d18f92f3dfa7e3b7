/** Shows what the tasks of a topology publish and print, as `storm-lab results` does. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import { wrapText } from "../../platform/i18n/index.ts";
import { formatResultsView } from "../../storm/results/format.ts";
import type { ClusterModel } from "./model.ts";
import { cell, type DashboardTranslator, type Row, type View } from "./view.ts";

/** Views do not know the terminal's width, and this fits into the usual one. */
const width = 76;

export function buildResultsView({ results, topologies }: ClusterModel, t: DashboardTranslator): View {
  if (results == null)
    return { crumbs: [t("results")], columns: [], rows: [], empty: t(results === null ? "noTopology" : "connecting") };
  const name = topologies?.find(({ id }) => id === results.id)?.name ?? results.id;
  const rows = formatResultsView(results, { language: t.language, columns: width })
    // Only notes and titles begin at the margin.
    .flatMap((line) =>
      /^\S/.test(line)
        ? wrapText(line, width).map((part) => cell(part, "heading"))
        : cell(line.replace(/█+$/, (bar) => "▇".repeat(bar.length))),
    )
    .map((text): Row => ({ topology: name, cells: [text] }));
  return { crumbs: [escapeControls(name), t("results")], columns: [{ title: t("results"), isWide: true }], rows };
}
