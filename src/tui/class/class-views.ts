/** Builds the dashboard's views of a class: the board, and each student's steps. This code is pure. */
import type { ClassViews } from "../dashboard/view.ts";
import { buildBoardView, buildStudentView } from "./board-view.ts";
import type { BoardTranslator } from "./messages.ts";
import { type ClassSnapshot, computeBoard, createBoardState, createNameFormatter } from "./state.ts";

/** Builds the views. `snapshot` is null if there is no class. */
export function buildClassViews(snapshot: ClassSnapshot | null, t: BoardTranslator): ClassViews {
  if (snapshot === null) {
    const board = { crumbs: [t("class")], columns: [], rows: [], empty: t("noClass") };
    return { board, students: new Map() };
  }
  const state = createBoardState({ lab: null, order: "stuck", isAnonymous: false });
  const board = computeBoard(snapshot, state);
  const names = { t, getName: createNameFormatter(snapshot, state, t), snapshot };
  const students = board.rows.map((row) => [row.student.id, buildStudentView(board, row, names)] as const);
  return { board: buildBoardView(board, names), students: new Map(students) };
}
