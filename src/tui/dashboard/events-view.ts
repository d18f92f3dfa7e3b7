/** View 9 shows the cluster's events and the commands that were run from the dashboard. This code is pure. */
import { escapeControls, escapeOutputLine } from "../../platform/base/index.ts";
import type { UiClusterEvent } from "../../storm/client/index.ts";
import { formatClockTime, formatClusterEvent } from "../../storm/client/ui-snapshot.ts";
import { type Span, span } from "../cells.ts";
import type { DashboardTranslator } from "./messages.ts";
import { type ClusterModel, describeRunState, formatAddress } from "./model.ts";
import { cell, type Row, type View } from "./view.ts";

/** The events and the commands, newest first. */
export function buildEventsView(model: ClusterModel, t: DashboardTranslator): View {
  const happened = model.events.map((each) => ({
    atMs: each.atMs,
    rows: [
      {
        isWrapped: true,
        cells: [cell(formatClockTime(each.atMs)), ...mergeIntoCell(renderEvent(model, each, t).slice(1))],
      } as Row,
    ],
  }));
  const run = model.commands.map((command) => {
    const { atMs, text, exitCode, output } = command;
    const end = describeRunState(command, model.nowMs, t);
    const style = getExitStyle(exitCode);
    const outputRows = output.map(
      (line): Row => ({ isWrapped: true, cells: [cell(""), cell(`  ${escapeOutputLine(line.text)}`)] }),
    );
    return {
      atMs,
      rows: [{ cells: [cell(formatClockTime(atMs)), cell(`$ ${text}   (${end})`, style)] } as Row, ...outputRows],
    };
  });
  return {
    crumbs: [t("events")],
    columns: [{ title: t("time") }, { title: t("what"), isWide: true }],
    rows: [...happened, ...run].sort((a, b) => b.atMs - a.atMs).flatMap(({ rows }) => rows),
    empty: t("nothing"),
  };
}

function getExitStyle(exitCode: number | null): "warn" | "accent" | "bad" {
  if (exitCode === null) return "warn";
  return exitCode === 0 ? "accent" : "bad";
}

function mergeIntoCell(spans: readonly Span[]): Span[] {
  return [{ text: spans.map(({ text }) => text).join(""), style: spans[0]?.style ?? "plain" }];
}

export function renderEvent(model: ClusterModel, clusterEvent: UiClusterEvent, t: DashboardTranslator): Span[] {
  const bad = /-lost$|-ended$|^error$/.test(clusterEvent.event);
  const text = formatClusterEvent(clusterEvent, t, (host, port) => formatAddress(model, host, port));
  return [
    span(`${formatClockTime(clusterEvent.atMs)}  `),
    span(`${bad ? "✗" : "●"} ${escapeControls(text)}`, bad ? "bad" : "plain"),
  ];
}
