/** Shows what the tasks of a topology publish and print, as `storm-lab results` does. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import { wrapText } from "../../platform/i18n/index.ts";
import { formatResultsView } from "../../storm/results/format.ts";
import type { DashboardTranslator } from "./messages.ts";
import type { ClusterModel } from "./model.ts";
import { cell, type Row, type View } from "./view.ts";

/** A fixed width that fits an 80-column terminal, because views do not know the actual width. */
const width = 76;

export function buildResultsView({ results, topologies, isHandBuilt }: ClusterModel, t: DashboardTranslator): View {
  if (isHandBuilt) return { crumbs: [t("results")], columns: [], rows: [], empty: t("handBuiltLogs") };
  if (results == null)
    return { crumbs: [t("results")], columns: [], rows: [], empty: t(results === null ? "noTopology" : "connecting") };
  const name = topologies?.find(({ id }) => id === results.id)?.name ?? results.id;
  const rows = formatResultsView(results, { language: t.language, columns: width })
    // Unindented lines are notes and titles. Wrap them, and style them as headings.
    .flatMap((line) =>
      /^\S/.test(line)
        ? wrapText(line, width).map((part) => cell(part, "heading"))
        : cell(line.replace(/█+$/, (bar) => "▇".repeat(bar.length))),
    )
    .map((text): Row => ({ topology: name, cells: [text] }));
  return { crumbs: [escapeControls(name), t("results")], columns: [{ title: t("results"), isWide: true }], rows };
}
