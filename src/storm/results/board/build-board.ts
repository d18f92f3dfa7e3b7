/** Matches a topology's results with the panels of its board, or makes up panels for them. This code is pure. */
import { stripVTControlCharacters } from "node:util";
import { compareText, truncateText } from "../../../platform/base/index.ts";
import { fillStoredText } from "../../../platform/i18n/index.ts";
import type { BoardLayout, BoardPanelLayout, UiBoard, UiBoardPanel, UiResultTable } from "../../client/index.ts";
import { boardLayoutShape, boardLimits } from "../../client/ui-api/index.ts";
import type { Conf } from "../../topology/index.ts";
import { tabulate } from "../tables.ts";
import type { TopologyResults } from "../types.ts";
import { buildResultsView } from "../view.ts";
import { decodeBoardLayout } from "./layout-conf.ts";
import { drawResult } from "./panel.ts";
import { texts } from "./texts.ts";

/** A panel reads this many rows of its result. */
export const boardRowsMax = 1000;

/** Redis' plain keys are unrelated counters, so up to this many get a panel each. */
const countersMax = 6;
const namesLengthMax = 200;
const storeSuffix = / \((?:Redis(?: \d+)?|MySQL|SQLite)\)$/;

/** Returns an empty layout if the topology was submitted without a board file. */
export function readBoardLayout(conf: Conf): BoardLayout {
  return boardLayoutShape.safeParse(decodeBoardLayout(conf)).data ?? {};
}

export function buildBoard(results: TopologyResults, layout: BoardLayout): NonNullable<UiBoard["board"]> {
  const stored = results.stored ?? [];
  const published = tabulate(results, boardRowsMax, String).map((table) =>
    listTexts(table, results.values[table.name]),
  );
  const tables = [...published, ...stored.flatMap((source) => source.tables)];
  // Watermarks and advice on single tables are for the author, not for the audience.
  const {
    notes,
    printed,
    lacksWorkers = false,
  } = buildResultsView(
    {
      ...results,
      watermarks: [],
      stored: stored.map((source) => ({ ...source, tables: source.tables.slice(0, 1), notes: [] })),
    },
    0,
  );
  const chosen = layout.panels?.map((panel) => buildChosenPanel(tables, panel)) ?? [];
  const made = chosen.length > 0 ? chosen : tables.flatMap(splitCounters).map(buildDefaultPanel);
  const panels = made.length > 0 ? made : printed.map(({ task, lines }) => buildOutputPanel(task ?? "", lines));
  const count = panels.length - boardLimits.panels;
  return {
    id: results.id,
    title: layout.title ?? results.name,
    isActive: results.status === "ACTIVE",
    // Stored results are complete without the workers.
    lacksWorkers: lacksWorkers && (published.length > 0 || stored.length === 0),
    panels: panels.slice(0, boardLimits.panels),
    notes: [
      // The further lines of a note name commands.
      ...notes.map(({ en, zh }) => ({ en: en.split("\n")[0] ?? "", zh: zh.split("\n")[0] ?? "" })),
      ...(count > 0 ? [fillStoredText(texts.morePanels, { count })] : []),
    ],
  };
}

/** Gives each text of a published list a row, as for a list in Redis. */
function listTexts(table: UiResultTable, value: unknown): UiResultTable {
  if (!Array.isArray(value) || table.isCut || !value.every((item) => typeof item === "string")) return table;
  const rows = value.slice(0, boardRowsMax).map((item) => ({ cells: [item], share: null }));
  return { ...table, text: null, size: value.length, rows, collection: "list" };
}

function buildChosenPanel(tables: readonly UiResultTable[], layout: BoardPanelLayout): UiBoardPanel {
  const { result: name, title = layout.key ?? name, unit = "" } = layout;
  const table = findResult(tables, name);
  if (table !== undefined) return { title, unit, ...drawResult(table, layout) };
  const names = truncateText(tables.flatMap(splitCounters).map(getShortName).join(", "), namesLengthMax);
  const note = fillStoredText(names === "" ? texts.noResult : texts.otherResults, { name, names });
  return { title, unit, content: { chart: "none" }, note };
}

/** A name may omit the store and MySQL's database. It may also be one of Redis' plain keys, which come in groups. */
function findResult(tables: readonly UiResultTable[], name: string): UiResultTable | undefined {
  const isTable = (table: UiResultTable) =>
    table.name.endsWith(" (MySQL)") && getShortName(table).replace(/^[^.]*\./, "") === name;
  return (
    tables.find((table) => table.name === name) ??
    tables.find((table) => getShortName(table) === name) ??
    tables.find(isTable) ??
    tables.flatMap(splitPlainKeys).find((table) => table.name === name)
  );
}

/** Returns a result for each key of a group such as `orders:*`, and none for other results. */
function splitPlainKeys(table: UiResultTable): UiResultTable[] {
  const prefix = /^(.*)\* \(Redis(?: \d+)?\)$/s.exec(table.name)?.[1];
  if (prefix === undefined) return [];
  const single = { total: null, size: 1, isCut: false, head: [], rows: [] };
  return table.rows.flatMap(({ cells: [key, text, ...more] }) =>
    text === undefined || more.length > 0 ? [] : { ...single, name: `${prefix}${key}`, text },
  );
}

/** Splits a small group of plain keys. Other results stay whole. */
function splitCounters(table: UiResultTable): UiResultTable[] {
  const counters = table.size <= (getShortName(table) === "*" ? countersMax : 1) ? splitPlainKeys(table) : [];
  // Sort them by name, so that they keep their places when one overtakes another.
  return counters.length > 0 ? counters.sort((a, b) => compareText(a.name, b.name)) : [table];
}

function buildDefaultPanel(table: UiResultTable): UiBoardPanel {
  const name = getShortName(table);
  return { title: name === "*" ? "Redis" : name, unit: "", ...drawResult(table, { result: name }) };
}

/** Many Java topologies only print their results. */
function buildOutputPanel(title: string, lines: readonly string[]): UiBoardPanel {
  const rows = lines.map((line) => [stripVTControlCharacters(line)]);
  return { title, unit: "", note: null, content: { chart: "table", head: [], rows, count: rows.length, order: null } };
}

function getShortName({ name }: UiResultTable): string {
  return name.replace(storeSuffix, "");
}
