/**
 * Shows the board as a whole screen: a header, the rows or one student or a menu, a message, and the keys.
 * This code is pure.
 */
import { displayWidth, wrapText } from "../../platform/i18n/index.ts";
import { manyClaims } from "../../teaching/classroom/index.ts";
import { fit, fitLine, type Line, span, toPlainText } from "../cells.ts";
import { renderView } from "../dashboard/table.ts";
import { renderKeyHints, renderMenu } from "../keys.ts";
import { buildBoardView, buildStudentView, renderCounts } from "./board-view.ts";
import type { BoardTranslator } from "./messages.ts";
import {
  type BoardState,
  type ClassSnapshot,
  computeBoard,
  createNameFormatter,
  formatPendingNames,
  getSelectedIndex,
  listMenuItems,
} from "./state.ts";

export interface BoardFrame {
  readonly lines: readonly Line[];
  readonly cursor: { readonly x: number; readonly y: number } | null;
}

/** The rows for the header, a separator, a message and the keys. */
const reservedRows = 4;

export function renderBoardFrame(
  snapshot: ClassSnapshot,
  state: BoardState,
  size: { readonly columns: number; readonly rows: number },
  t: BoardTranslator,
): BoardFrame {
  const width = Math.max(20, size.columns);
  const height = Math.max(1, size.rows - reservedRows);
  const board = computeBoard(snapshot, state);
  const names = { t, getName: createNameFormatter(snapshot, state, t), snapshot };
  const chosen = getSelectedIndex(board, state);
  const row = state.isOpen ? board.rows[chosen] : undefined;
  const view = row === undefined ? buildBoardView(board, names) : buildStudentView(board, row, names);
  let body: readonly Line[];
  if (state.menu !== null) body = renderOpenMenu(state.menu, listMenuItems(snapshot, state, t), snapshot, height, t);
  else if (state.pending?.kind === "remove") body = renderRemoval(snapshot, state, width, t);
  else body = renderView(view, { chosen: row === undefined ? chosen : (row.step ?? 0) }, width, height);
  const filled = Array.from({ length: height }, (_, index) => body[index] ?? []);
  const counts = renderCounts(board, snapshot, t)
    .map(({ text }) => text)
    .join("  ");
  const right = ` ${snapshot.isServed ? "" : `✗ ${t("notServed")}  `}${counts}  ${snapshot.joinCode} `;
  const left = ` storm-lab › ${view.crumbs.join(" › ")}`;
  const last = renderStatusLine(snapshot, state, width, t);
  const lines = [
    [span(fit(left, Math.max(0, width - displayWidth(right))) + right, "bar")],
    [span("─".repeat(width), "dim")],
    ...filled,
    renderMessage(snapshot, state, t),
    last,
  ].map((line) => fitLine(line, width));
  const x = Math.min(width - 1, displayWidth(toPlainText(last)));
  return { lines: lines.slice(0, size.rows), cursor: state.note === null ? null : { x, y: lines.length - 1 } };
}

/** Returns only the rows, for an output that is not a terminal. */
export function renderBoardLines(
  snapshot: ClassSnapshot,
  state: BoardState,
  columns: number,
  t: BoardTranslator,
): string[] {
  const board = computeBoard(snapshot, state);
  const view = buildBoardView(board, {
    t,
    getName: createNameFormatter(snapshot, state, t),
    snapshot,
  });
  const lines = renderView(view, { chosen: 0 }, columns, board.rows.length + reservedRows);
  const head = `${view.crumbs.join(" › ")} · ${renderCounts(board, snapshot, t)
    .map(({ text }) => text)
    .join(" · ")}`;
  const rows = lines.map((line) => toPlainText(line).replace(/^▸/, " ").trimEnd());
  return [head, ...rows, ...describeSharedAddresses(snapshot, t)];
}

function renderMessage(
  snapshot: ClassSnapshot,
  { message, pending, menu, note }: BoardState,
  t: BoardTranslator,
): Line {
  if (pending !== null && pending.ids.length >= manyClaims) return [span(` ${t("blocksAddress")}`, "warn")];
  const [shared] = describeSharedAddresses(snapshot, t);
  const isIdle = message === "" && pending === null && menu === null && note === null;
  return [isIdle && shared !== undefined ? span(` ${shared}${t("removeShared")}`, "dim") : span(` ${message}`, "warn")];
}

/** Returns a sentence for each address from which many students have joined, the busiest first. */
function describeSharedAddresses({ students }: ClassSnapshot, t: BoardTranslator): string[] {
  const logins = students.flatMap(({ login }) => login ?? []);
  return [...Map.groupBy(logins, ({ from }) => from)]
    .map(([address, { length: count }]) => ({ address, count }))
    .filter(({ count }) => count >= manyClaims)
    .sort((a, b) => b.count - a.count)
    .map((values) => t("sharedAddress", values));
}

/** Names everybody whom the pending removal affects. Those with the most work come first, in case not all fit. */
function renderRemoval(snapshot: ClassSnapshot, state: BoardState, width: number, t: BoardTranslator): Line[] {
  const getName = createNameFormatter(snapshot, state, t);
  const names = snapshot.students
    .filter(({ id }) => state.pending?.ids.includes(id))
    .sort((a, b) => b.versions.length - a.versions.length)
    .map((student) => getName({ student }));
  return [
    [span(` ${t("toRemove")}`, "bold")],
    ...wrapText(names.join(", "), width, { first: " " }).map((line) => [span(line)]),
  ];
}

function renderOpenMenu(
  { kind, chosen }: NonNullable<BoardState["menu"]>,
  items: readonly { readonly text: string }[],
  { students }: ClassSnapshot,
  height: number,
  t: BoardTranslator,
): Line[] {
  const count = students.filter(({ login, hasLeft }) => login?.allowsFaults && !hasLeft).length;
  const title = { fault: t("faultFor", { count }), say: t("toEveryone"), undo: t("undoRemoval") }[kind];
  const lines = renderMenu(
    title,
    items.map(({ text }) => text),
    chosen,
  );
  // Scroll a long menu, so that the chosen item stays visible.
  return lines.slice(Math.max(0, lines.length - items.length + chosen + 1 - height));
}

function renderStatusLine(snapshot: ClassSnapshot, state: BoardState, width: number, t: BoardTranslator): Line {
  if (state.note !== null) return [span(` ${t("note")}`, "key"), span(state.note)];
  if (state.pending !== null)
    return [
      span(
        ` ${t(state.pending.kind === "remove" ? "confirmRemove" : "confirmReset", { names: formatPendingNames(snapshot, state, t) })}`,
        "warn",
      ),
    ];
  const keys: Parameters<typeof renderKeyHints>[0] =
    state.menu !== null
      ? [
          ["enter", t(state.menu.kind === "fault" ? "send" : "choose")],
          ["escape", t("cancel")],
        ]
      : [
          state.isOpen ? ["escape", t("back")] : ["enter", t("look")],
          ["b", t("say")],
          ["f", t("fault")],
          ["s", t("order")],
          ["a", t("names")],
          ["right", t("lab")],
          ["x", t("table")],
          ["p", "PIN"],
          ["d", t("remove")],
          ["q", t("quit")],
        ];
  return renderKeyHints(keys, width, { enter: "⏎", escape: "esc", right: "→" });
}
