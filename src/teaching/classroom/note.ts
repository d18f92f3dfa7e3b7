/**
 * What a teacher can send to everyone: a text, permission to skip a step, or a fault for each student's own cluster.
 * This code is pure.
 */
import { isRecord } from "../../platform/base/index.ts";
import { parseCount, parseToken, shortenText } from "./shared-event.ts";

export type Note = { readonly v: 1; readonly atMs: number } & (
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "unlock"; readonly lab: string; readonly step: string }
  | { readonly kind: "fault"; readonly fault: ClassFault }
  /** Only stored in the class's book: this student's row and data are deleted. */
  | { readonly kind: "remove"; readonly student: string }
);

/** A note as it is sent to a student. */
export interface SentNote {
  /** Counted from 1. */
  readonly n: number;
  /** The time since the teacher has sent it, since the machines' clocks differ. */
  readonly ageMs: number;
  readonly note: Note;
}

/**
 * Every fault that a teacher can cause for everyone, with the command that each student's machine then runs.
 * Only the fault's name is sent, so nobody can send a command.
 */
export const classFaults = {
  "kill-worker": ["fault", "kill", "worker"],
  "kill-nimbus": ["fault", "kill", "nimbus"],
  "kill-supervisor": ["fault", "kill", "supervisor"],
  "pause-supervisor": ["fault", "pause", "supervisor"],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type ClassFault = keyof typeof classFaults;

export const noteLength = 300;

/** Returns null for anything else, and for notes of a later version. */
export function parseNote(value: unknown): Note | null {
  if (!isRecord(value) || value.v !== 1) return null;
  const { kind, text, fault } = value;
  const atMs = parseCount(value.atMs);
  if (atMs === null) return null;
  const head = { v: 1, atMs } as const;
  const [lab, step, student] = [value.lab, value.step, value.student].map(parseToken);
  if (kind === "text" && typeof text === "string") return { ...head, kind, text: shortenText(text, noteLength) };
  if (kind === "unlock" && lab != null && step != null) return { ...head, kind, lab, step };
  if (kind === "fault" && isClassFault(fault)) return { ...head, kind, fault };
  if (kind === "remove" && student != null) return { ...head, kind, student };
  return null;
}

function isClassFault(value: unknown): value is ClassFault {
  return typeof value === "string" && Object.hasOwn(classFaults, value);
}
