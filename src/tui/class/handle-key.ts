/** Handles a key press on the class board. It returns the new state and the effects to carry out. This code is pure. */
import { type Board, type BoardOrder, type NewNote, noteLength, type Student } from "../../teaching/classroom/index.ts";
import { applyTypedKey, getScrollStep, parseClickedRow } from "../keys.ts";
import type { BoardTranslator } from "./messages.ts";
import {
  type BoardState,
  type ClassSnapshot,
  computeBoard,
  formatPendingNames,
  getSelectedIndex,
  listMenuItems,
} from "./state.ts";

export type BoardEffect =
  | { readonly kind: "quit" }
  | { readonly kind: "redraw" }
  | { readonly kind: "say"; readonly note: NewNote }
  | { readonly kind: "reset-pin"; readonly student: string; readonly names: string }
  | { readonly kind: "table" };

export interface BoardKeyResult {
  readonly state: BoardState;
  readonly effects: readonly BoardEffect[];
}

const orders: readonly BoardOrder[] = ["stuck", "number", "name", "steps"];
const orderMessageKeys = { stuck: "byStuck", number: "byNumber", name: "byName", steps: "bySteps" } as const;
const pageRows = 10;

export function handleBoardKey(
  state: BoardState,
  key: string,
  snapshot: ClassSnapshot,
  t: BoardTranslator,
): BoardKeyResult {
  const calm = { ...state, message: "" };
  const board = computeBoard(snapshot, state);
  if (key === "C-c") return { state: calm, effects: [{ kind: "quit" }] };
  if (key === "C-l") return { state: calm, effects: [{ kind: "redraw" }] };
  if (calm.note !== null) return handleNoteKey(calm, calm.note, key, t);
  if (calm.pending !== null) return handleConfirmKey(calm, calm.pending, key, snapshot, t);
  if (calm.menu !== null) return handleMenuKey(calm, calm.menu, key, snapshot, t);
  return handleTableKey(calm, key, board, snapshot, t);
}

function handleTableKey(
  state: BoardState,
  key: string,
  board: Board,
  snapshot: ClassSnapshot,
  t: BoardTranslator,
): BoardKeyResult {
  const clicked = parseClickedRow(key);
  const at = getSelectedIndex(board, state);
  const move = clicked === null ? getScrollStep(key, pageRows) : clicked - at;
  if (move === 0) return withoutEffects({ ...state, isOpen: true });
  if (move !== undefined) {
    const row = board.rows[Math.max(0, Math.min(at + move, board.rows.length - 1))];
    return withoutEffects({ ...state, student: row?.student.id ?? null });
  }
  switch (key) {
    case "q":
      return { state, effects: [{ kind: "quit" }] };
    case "x":
      return { state, effects: [{ kind: "table" }] };
    case "enter":
      return withoutEffects({ ...state, isOpen: board.rows.length > 0, student: board.rows[at]?.student.id ?? null });
    case "escape":
      return withoutEffects({ ...state, isOpen: false });
    case "b":
      return withoutEffects({ ...state, menu: { kind: "say", chosen: 0 } });
    case "f":
      return withoutEffects({ ...state, menu: { kind: "fault", chosen: 0 } });
    case "u":
      if (!snapshot.removals?.length) return withoutEffects({ ...state, message: t("noRemovals") });
      return withoutEffects({ ...state, menu: { kind: "undo", chosen: 0 } });
    case "a":
      return withoutEffects({ ...state, isAnonymous: !state.isAnonymous });
    case "p":
    case "d":
    case "D": {
      const chosen = board.rows[at]?.student;
      if (!chosen?.login) return withoutEffects({ ...state, message: t("unclaimed") });
      const students = key === "D" ? selectSameAddress(snapshot.students, chosen) : [chosen];
      return withoutEffects({
        ...state,
        pending: { kind: key === "p" ? "reset-pin" : "remove", ids: students.map(({ id }) => id) },
      });
    }
    case "s": {
      const order = orders[(orders.indexOf(state.order) + 1) % orders.length] ?? "stuck";
      return withoutEffects({ ...state, order, message: t(orderMessageKeys[order]) });
    }
    case "left":
    case "right": {
      const lab = snapshot.labs.findIndex(({ id }) => id === board.lab.id) + (key === "left" ? -1 : 1);
      return withoutEffects({ ...state, lab: snapshot.labs.at(lab % snapshot.labs.length)?.id ?? null });
    }
    default:
      return withoutEffects(state);
  }
}

/** Real students may share the address, behind a router. So those with files are spared, unless `chosen` has some. */
function selectSameAddress(students: readonly Student[], chosen: Student): Student[] {
  const same = students.filter(({ login }) => login?.from === chosen.login?.from);
  return chosen.versions.length > 0 ? same : same.filter(({ versions }) => versions.length === 0);
}

function handleMenuKey(
  state: BoardState,
  menu: NonNullable<BoardState["menu"]>,
  key: string,
  snapshot: ClassSnapshot,
  t: BoardTranslator,
): BoardKeyResult {
  const items = listMenuItems(snapshot, state, t);
  const clicked = parseClickedRow(key);
  if (key === "escape" || key === "q") return withoutEffects({ ...state, menu: null });
  if (key !== "enter" && clicked === null) {
    const chosen = Math.max(0, Math.min(menu.chosen + (getScrollStep(key, pageRows) ?? 0), items.length - 1));
    return withoutEffects({ ...state, menu: { ...menu, chosen } });
  }
  const { note = null, message } = items[clicked ?? menu.chosen] ?? {};
  const closed = { ...state, menu: null };
  if (message === undefined) return withoutEffects({ ...closed, note: "" });
  return { state: { ...closed, message }, effects: note === null ? [] : [{ kind: "say", note }] };
}

function handleNoteKey(state: BoardState, text: string, key: string, t: BoardTranslator): BoardKeyResult {
  if (key === "escape") return withoutEffects({ ...state, note: null });
  if (key === "enter") {
    const closed = { ...state, note: null };
    if (text.trim() === "") return withoutEffects(closed);
    return { state: { ...closed, message: t("sent") }, effects: [{ kind: "say", note: { kind: "text", text } }] };
  }
  const note = applyTypedKey(text, key);
  return withoutEffects(note.length <= noteLength ? { ...state, note } : state);
}

function handleConfirmKey(
  state: BoardState,
  { kind, ids }: NonNullable<BoardState["pending"]>,
  key: string,
  snapshot: ClassSnapshot,
  t: BoardTranslator,
): BoardKeyResult {
  const closed = { ...state, pending: null };
  if (key !== "y") return withoutEffects(closed);
  const names = formatPendingNames(snapshot, state, t);
  if (kind === "reset-pin") return { state: closed, effects: ids.map((student) => ({ kind, student, names })) };
  const message = t("removed", { names });
  const effects = ids.map((student): BoardEffect => ({ kind: "say", note: { kind, student } }));
  return { state: { ...closed, isOpen: false, message }, effects };
}

function withoutEffects(state: BoardState): BoardKeyResult {
  return { state, effects: [] };
}
