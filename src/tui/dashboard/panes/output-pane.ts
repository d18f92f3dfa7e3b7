/** Shows what the commands of a lab's step have printed, as a terminal would. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { type Line, span } from "../../cells.ts";
import { type ClusterModel, isLabCommand } from "../model.ts";
import type { DashboardTranslator } from "../view.ts";
import { createPane, frameSize, type Pane, type SizedPane, wrapLine } from "./pane.ts";

/** The command that has ended last stands last. Returns null if none has run during this step. */
export function createOutputPane(
  { lab, commands, nowMs }: ClusterModel,
  width: number,
  t: DashboardTranslator,
): SizedPane | null {
  const sinceMs = lab?.activeLab?.stepBegunMs ?? Number.POSITIVE_INFINITY;
  const lines = commands
    .filter((run) => !isLabCommand(run) && (run.endedMs ?? nowMs) >= sinceMs)
    .sort((a, b) => (a.endedMs ?? nowMs) - (b.endedMs ?? nowMs) || a.atMs - b.atMs)
    .flatMap(({ text, exitCode, output }): Line[] => [
      [span(`$ ${text}`, "accent"), ...(exitCode === null ? [span(`  ${t("running")}`)] : [])],
      ...output.map((line) => [span(escapeControls(line))]),
    ])
    .flatMap((line) => wrapLine(line, width - frameSize - 1))
    .map((line) => [span(" "), ...line]);
  if (lines.length === 0) return null;
  const rows = lines.length + frameSize;
  const pane: Pane = (columns, height) => {
    const footer = height < rows ? [span(t("wholeOutput"))] : [];
    return createPane({ title: t("output"), footer }, (_, room) => lines.slice(-room))(columns, height);
  };
  return { pane, rows };
}
