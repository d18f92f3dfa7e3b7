/** View 6 lists all logs, or shows the end of one. This code is pure. */
import { escapeControls, escapeOutputLine, sanitizeOutputLine } from "../../platform/base/index.ts";
import type { Style } from "../cells.ts";
import type { DashboardTranslator } from "./messages.ts";
import { type ClusterModel, formatAddress } from "./model.ts";
import type { UiState } from "./state.ts";
import { cell, type Row, type View } from "./view.ts";

export function buildLogsView(model: ClusterModel, { log }: UiState, t: DashboardTranslator): View {
  const { logs, logLines, unreachable = [] } = model;
  if (model.isHandBuilt) return { crumbs: [t("logs")], columns: [], rows: [], empty: t("handBuiltLogs") };
  if (log !== null)
    return {
      crumbs: [t("logs"), formatAddress(model, log.host, null)],
      columns: [{ title: log.name, isWide: true }],
      rows: logLines.map(
        (line): Row => ({ cells: [cell(escapeOutputLine(sanitizeOutputLine(line)), logStyle(line))] }),
      ),
      empty: t("nothing"),
      isTail: true,
    };
  return {
    crumbs: [t("logs")],
    top: unreachable.length === 0 ? [] : [[cell(t("logsUnreachable", { hosts: unreachable.join(", ") }), "warn")]],
    columns: [{ title: t("log"), isWide: true }, { title: t("node") }, { title: t("size"), align: "right" }],
    rows: logs.map(
      (each): Row => ({
        target: { to: "log", log: each },
        cells: [cell(escapeControls(each.name)), cell(formatAddress(model, each.host, null)), cell(each.size)],
      }),
    ),
    empty: t(model.unreachable === undefined ? "connecting" : "nothing"),
  };
}

function logStyle(line: string): Style {
  if (/\bERROR\b/.test(line)) return "bad";
  return /\bWARN\b/.test(line) ? "warn" : "plain";
}
