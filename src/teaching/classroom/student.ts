/**
 * One student as the class knows them, computed from the lines of their file. Lines are only ever added.
 * This code is pure.
 */
import { isRecord } from "../../platform/base/index.ts";
import { applyEvent, type LabEvent, noProgress, type Progress } from "../lab-engine/index.ts";
import {
  parseCount,
  parseToken,
  type SharedProblem,
  shortenText,
  toSharedEvent,
  toSharedProblem,
} from "./shared-event.ts";

export type StudentLine = { readonly v: 1 } & (
  | {
      readonly line: "joined";
      readonly atMs: number;
      readonly name: string;
      /** The SHA-256 of the student's secret. Only its owner can write in this row. */
      readonly keyHash: string;
      readonly takesFaults: boolean;
      /** The address that the student joined from. */
      readonly from: string;
    }
  /** Line `n` of the student's own file, from 0. Null means that the line held no event. */
  | { readonly line: "event"; readonly n: number; readonly event: LabEvent | null }
  /** From here on, the lines belong to another file of the student. `log` is its id. */
  | { readonly line: "log"; readonly log: string }
  | { readonly line: "problem"; readonly problem: SharedProblem | null }
  | { readonly line: "left"; readonly atMs: number }
  /** `silent`: the student's machine has sent nothing since this time. `heard`: it sends again. */
  | { readonly line: "silent" | "heard"; readonly atMs: number }
);

export interface Student {
  readonly id: string;
  readonly name: string;
  readonly keyHash: string;
  readonly takesFaults: boolean;
  /** The address from which the student last joined; empty: unknown. */
  readonly from: string;
  readonly joinedMs: number;
  readonly hasLeft: boolean;
  readonly log: string;
  /** The number of the next event. */
  readonly next: number;
  readonly lastMs: number;
  /** When the student's machine was last heard. Null means that it is heard now. */
  readonly silentSinceMs: number | null;
  readonly progress: Progress;
  /** The worst problem of the student's cluster. Null or absent means that none is known. */
  readonly problem?: SharedProblem | null;
  /** How often the problem has changed. Default: 0. */
  readonly problemChanges?: number;
}

export const nameLength = 24;

/** Returns null when nobody has joined yet. */
export function applyStudentLine(id: string, student: Student | null, line: StudentLine): Student | null {
  if (line.line === "joined") {
    const { name, keyHash, takesFaults, from, atMs } = line;
    const fresh = { id, joinedMs: atMs, log: "", next: 0, lastMs: atMs, progress: noProgress };
    return { ...(student ?? fresh), name, keyHash, takesFaults, from, hasLeft: false, silentSinceMs: null };
  }
  if (student === null) return null;
  switch (line.line) {
    case "log":
      return { ...student, log: line.log, next: 0, progress: noProgress };
    case "problem":
      return { ...student, problem: line.problem, problemChanges: (student.problemChanges ?? 0) + 1 };
    case "left":
      return { ...student, hasLeft: true };
    case "silent":
      return { ...student, silentSinceMs: line.atMs, problem: null };
    case "heard":
      return { ...student, silentSinceMs: null };
    case "event": {
      const { n, event } = line;
      if (n !== student.next) return student;
      if (event === null) return { ...student, next: n + 1 };
      const lastMs = Math.max(student.lastMs, event.atMs);
      return { ...student, next: n + 1, lastMs, progress: applyEvent(student.progress, event) };
    }
  }
}

/** Returns the student as their own machine knows them, without a class. */
export function createLocalStudent(
  { id, name, takesFaults }: Pick<Student, "id" | "name" | "takesFaults">,
  progress: Progress,
): Student {
  return {
    id,
    name,
    takesFaults,
    progress,
    keyHash: "",
    from: "",
    joinedMs: 0,
    hasLeft: false,
    log: "",
    next: 0,
    lastMs: 0,
    silentSinceMs: null,
  };
}

/** Returns null when the text is no line of a student's file. */
export function parseStudentLine(text: string): StudentLine | null {
  const value = parseJson(text);
  if (!isRecord(value) || value.v !== 1) return null;
  const atMs = parseCount(value.atMs);
  const n = parseCount(value.n);
  const keyHash = parseToken(value.keyHash);
  const log = parseToken(value.log);
  if (value.line === "event" && n !== null) return { v: 1, line: "event", n, event: toSharedEvent(value.event) };
  if (value.line === "log" && log !== null) return { v: 1, line: "log", log };
  if (value.line === "problem") return { v: 1, line: "problem", problem: toSharedProblem(value.problem) };
  const timed = (["left", "silent", "heard"] as const).find((line) => line === value.line);
  if (timed !== undefined && atMs !== null) return { v: 1, line: timed, atMs };
  if (value.line !== "joined" || atMs === null || keyHash === null || typeof value.name !== "string") return null;
  const name = shortenText(value.name, nameLength);
  const from = typeof value.from === "string" ? value.from : "";
  return { v: 1, line: "joined", atMs, name, keyHash, takesFaults: value.takesFaults === true, from };
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
