/** The state of the board: everything that the person has chosen. */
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
  type NewNote,
  type Student,
} from "../../teaching/classroom/index.ts";
import type { BoardTranslator } from "./messages.ts";

/** What the board shows of the class's book. */
export interface ClassSnapshot {
  readonly students: readonly Student[];
  readonly labs: readonly BoardLab[];
  readonly joinCode: string;
  /** False means that students cannot reach the class now. */
  readonly isServed: boolean;
  readonly nowMs: number;
  readonly stuckMs: number;
}

export interface BoardState {
  /** Null means the lab that most students work on. */
  readonly lab: string | null;
  /** The student's id, since rows change their places. Null means the first row. */
  readonly student: string | null;
  /** True means that this student's way through the lab is shown. */
  readonly isOpen: boolean;
  readonly order: BoardOrder;
  readonly isAnonymous: boolean;
  readonly menu: { readonly kind: "say" | "fault"; readonly chosen: number } | null;
  /** The text of a message that is being written. */
  readonly note: string | null;
  /** The ids of the students that are removed if the person says yes. */
  readonly removing: readonly string[];
  /** One line for the person. */
  readonly message: string;
}

/** A line of a menu and its action. Null means that the person writes a message. */
export interface MenuItem {
  readonly text: string;
  readonly note: NewNote | null;
}

export function createBoardState(given: Pick<BoardState, "lab" | "order" | "isAnonymous">): BoardState {
  return { ...given, student: null, isOpen: false, menu: null, note: null, removing: [], message: "" };
}

/** `store` is the class's book as it was last read. */
export function takeClassSnapshot(
  store: ClassStore,
  labs: readonly BoardLab[],
  stuckMs: number,
  nowMs: number,
): ClassSnapshot {
  const { students, facts, isServed } = store;
  return { students, labs, joinCode: facts.words[0] ?? "", isServed, nowMs, stuckMs };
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

/** Students are numbered in the order in which they joined, so a number never changes. */
export function createNameFormatter({ students }: ClassSnapshot, { isAnonymous }: BoardState, t: BoardTranslator) {
  return ({ student }: BoardRow): string =>
    isAnonymous ? t("number", { number: students.indexOf(student) + 1 }) : student.name;
}

/** Names those who are about to be removed: one student, or the number of students at an address. */
export function formatRemovedNames(snapshot: ClassSnapshot, state: BoardState, t: BoardTranslator): string {
  const rows = computeBoard(snapshot, state).rows.filter(({ student }) => state.removing.includes(student.id));
  const [first] = rows;
  if (first === undefined) return "";
  return rows.length === 1
    ? createNameFormatter(snapshot, state, t)(first)
    : t("ofAddress", { count: rows.length, address: first.student.from });
}

export function listMenuItems(kind: "say" | "fault", { lab }: Board, t: BoardTranslator): MenuItem[] {
  if (kind === "fault")
    return Object.entries(classFaults).map(([fault, message]) => ({
      text: `storm-lab ${message.join(" ")}`,
      note: { kind: "fault", fault: fault as ClassFault },
    }));
  const steps = lab.steps.map(({ id, title }, index): MenuItem => {
    const text = t("unlock", { step: index + 1, title });
    return { text, note: { kind: "unlock", lab: lab.id, step: id } };
  });
  return [{ text: t("writeNote"), note: null }, ...steps];
}
