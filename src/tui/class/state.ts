/** The state of the board: the selection, open menus and pending questions. */
import { formatLocalTime } from "../../platform/base/index.ts";
import {
  type Board,
  type BoardLab,
  type BoardOrder,
  type BoardRow,
  buildBoard,
  type ClassFault,
  type ClassStore,
  classFaults,
  findBusiestLab,
  findByNumber,
  formatStudent,
  type NewNote,
  type Removal,
  type Student,
} from "../../teaching/classroom/index.ts";
import type { BoardTranslator } from "./messages.ts";

/** The data that the board shows. */
export interface ClassSnapshot {
  readonly name: string;
  /** True means that this is a student's view of their own row. */
  readonly isOwnRow?: boolean;
  readonly students: readonly Student[];
  readonly removals?: readonly Removal[];
  readonly labs: readonly BoardLab[];
  readonly joinCode: string;
  /** False means that students cannot reach the class now. */
  readonly isServed: boolean;
  readonly nowMs: number;
  readonly stuckMs: number;
}

export interface BoardState {
  /** The lab to show. Null selects the lab that most students are working on. */
  readonly lab: string | null;
  /** The selected student's id, which stays valid when the rows are reordered. Null selects the first row. */
  readonly student: string | null;
  /** True means that this student's steps are shown. */
  readonly isOpen: boolean;
  readonly order: BoardOrder;
  readonly isAnonymous: boolean;
  readonly menu: { readonly kind: "say" | "fault" | "undo"; readonly chosen: number } | null;
  /** The text of a message that is being written. */
  readonly note: string | null;
  /** An action on students that waits for the teacher's confirmation. */
  readonly pending: { readonly kind: "remove" | "reset-pin"; readonly ids: readonly string[] } | null;
  readonly message: string;
}

/** A line of a menu and its action. Without a note and a message, the teacher writes a note. */
export interface MenuItem {
  readonly text: string;
  readonly note: NewNote | null;
  /** What the board says afterwards. */
  readonly message?: string;
}

export function createBoardState(given: Pick<BoardState, "lab" | "order" | "isAnonymous">): BoardState {
  return { ...given, student: null, isOpen: false, menu: null, note: null, pending: null, message: "" };
}

export function takeClassSnapshot(
  store: ClassStore,
  labs: readonly BoardLab[],
  stuckMs: number,
  nowMs: number,
): ClassSnapshot {
  const { name, rows: students, removals, info, isServed } = store;
  return { name, students, removals, labs, joinCode: info.joinCodes[0] ?? "", isServed, nowMs, stuckMs };
}

export function computeBoard({ students, labs, nowMs, stuckMs }: ClassSnapshot, { lab: id, order }: BoardState): Board {
  const lab = labs.find((each) => each.id === id) ?? findBusiestLab(students, labs);
  return buildBoard(students, lab, { nowMs, stuckMs, order });
}

export function getSelectedIndex({ rows }: Board, { student }: BoardState): number {
  return Math.max(
    0,
    rows.findIndex((row) => row.student.id === student),
  );
}

/**
 * Returns a function that formats a student's name. To save space, it adds the student number only where it is needed,
 * such as for duplicate names or when sorting by number.
 */
export function createNameFormatter({ students }: ClassSnapshot, state: BoardState, t: BoardTranslator) {
  const showsNumbers = state.order === "number" || state.isOpen || state.pending !== null || state.menu !== null;
  const byName = Map.groupBy(students, ({ name }) => name);
  return ({ student }: Pick<BoardRow, "student">): string => {
    // Label anonymous students by their random id, because their position in the roster would identify them.
    if (state.isAnonymous) return t("number", { number: student.login === null ? "-" : student.id.slice(-4) });
    const isUnique = student.name !== "" && byName.get(student.name)?.length === 1;
    return isUnique && !showsNumbers ? student.name : formatStudent(student);
  };
}

/** Names the students of the pending action: one student, or the number of students at an address. */
export function formatPendingNames(snapshot: ClassSnapshot, state: BoardState, t: BoardTranslator): string {
  const rows = computeBoard(snapshot, state).rows.filter(({ student }) => state.pending?.ids.includes(student.id));
  const [first] = rows;
  if (first === undefined) return "";
  return rows.length === 1
    ? createNameFormatter(snapshot, state, t)(first)
    : t("ofAddress", { count: rows.length, address: first.student.login?.from ?? "" });
}

/** Returns the items of the open menu. */
export function listMenuItems(snapshot: ClassSnapshot, state: BoardState, t: BoardTranslator): MenuItem[] {
  if (state.menu?.kind === "undo") return listUndoItems(snapshot, state, t);
  if (state.menu?.kind === "fault")
    return Object.entries(classFaults).map(([fault, command]) => ({
      text: `storm-lab ${command.join(" ")}`,
      note: { kind: "fault", fault: fault as ClassFault },
      message: t("sentFault"),
    }));
  const { lab } = computeBoard(snapshot, state);
  const message = t("sent");
  const steps = lab.steps.map(({ id, title }, index): MenuItem => {
    const text = t("unlock", { step: index + 1, title });
    return { text, note: { kind: "unlock", lab: lab.id, step: id }, message };
  });
  return [{ text: t("writeNote"), note: null }, ...steps, { text: t("dismiss"), note: { kind: "dismiss" }, message }];
}

function listUndoItems(snapshot: ClassSnapshot, state: BoardState, t: BoardTranslator): MenuItem[] {
  const getName = createNameFormatter(snapshot, state, t);
  return (snapshot.removals ?? []).map(({ student, atMs, from }) => {
    const values = { name: getName({ student }), count: student.versions.length, time: formatLocalTime(atMs) };
    const text = from === null ? t("byTeacher", values) : t("byStudent", { ...values, from });
    if (findByNumber(snapshot.students, student.number)?.login) return { text, note: null, message: t("claimedAgain") };
    return { text, note: { kind: "reinstate", student: student.id }, message: t("reinstated", values) };
  });
}
