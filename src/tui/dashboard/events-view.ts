/** View 9 shows the cluster's events and the commands that were run from here. This code is pure. */
import { visibleText } from "../../base/index.ts";
import type { UiHappening } from "../../client/index.ts";
import { clockText, happeningText } from "../../client/ui-picture.ts";
import { type Span, span } from "../cells.ts";
import { type ClusterModel, placeText } from "./model.ts";
import { cell, type Row, type View, type Words } from "./view.ts";

/** The events and the commands, newest first. */
export function eventsView(model: ClusterModel, say: Words): View {
  const happened = model.happenings.map((each) => ({
    atMs: each.atMs,
    rows: [
      { cells: [cell(clockText(each.atMs), "dim"), ...oneCell(happeningSpans(model, each, say).slice(1))] } as Row,
    ],
  }));
  const run = model.commands.map(({ atMs, text, exitCode, output }) => {
    const end = exitCode === null ? say("running") : say("exited", { code: exitCode });
    const style = exitCode === null ? "warn" : exitCode === 0 ? "accent" : "bad";
    const said = output.map((line): Row => ({ cells: [cell(""), cell(`  ${visibleText(line)}`, "dim")] }));
    return {
      atMs,
      rows: [{ cells: [cell(clockText(atMs), "dim"), cell(`$ ${text}   (${end})`, style)] } as Row, ...said],
    };
  });
  return {
    crumbs: [say("events")],
    columns: [{ title: say("time") }, { title: say("what"), isWide: true }],
    rows: [...happened, ...run].sort((a, b) => b.atMs - a.atMs).flatMap(({ rows }) => rows),
    empty: say("nothing"),
  };
}

function oneCell(spans: readonly Span[]): Span[] {
  return [{ text: spans.map(({ text }) => text).join(""), style: spans[0]?.style ?? "plain" }];
}

export function happeningSpans(model: ClusterModel, happening: UiHappening, say: Words): Span[] {
  const bad = /-lost$|-ended$|^error$/.test(happening.event);
  const text = happeningText(happening, say, (host, port) => placeText(model, host, port));
  return [
    span(`${clockText(happening.atMs)}  `, "dim"),
    span(`${bad ? "✗" : "●"} ${visibleText(text)}`, bad ? "bad" : "plain"),
  ];
}
