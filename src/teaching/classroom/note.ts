/** The teacher's notes: broadcasts to all students, and instructions for the server. This code is pure. */
import * as z from "zod";
import { count, digest, id, text, time, token } from "./fields.ts";

/**
 * The faults that a teacher can inject, with the command that each student's computer then runs.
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

const head = { atMs: time };

export const broadcast = z.discriminatedUnion("kind", [
  z.object({ ...head, kind: z.literal("text"), text: text(noteLength) }),
  z.object({ ...head, kind: z.literal("unlock"), lab: token, step: token }),
  z.object({ ...head, kind: z.literal("fault"), fault: z.enum(Object.keys(classFaults) as ClassFault[]) }),
]);

/**
 * `remove` hides a student's record and frees the number; it has the address `from` if the student asked for it.
 * `reinstate` undoes that. `reset-pin` lets whoever has the code choose a new PIN. `dismiss` ends all sessions on
 * shared computers.
 */
export const storedNote = z.union([
  broadcast,
  z.object({ ...head, kind: z.literal("remove"), student: id, from: token.optional() }),
  z.object({ ...head, kind: z.literal("reinstate"), student: id }),
  z.object({ ...head, kind: z.literal("reset-pin"), student: id, codeHash: digest }),
  z.object({ ...head, kind: z.literal("dismiss") }),
]);
export type Note = z.infer<typeof storedNote>;

/** A note without the time at which it was written. */
export type NewNote = Note extends infer N ? (N extends Note ? Omit<N, "v" | "atMs"> : never) : never;

/** `n` counts from 1. The note's age is sent because the computers' clocks differ. */
export const sentNote = z.object({ n: count, ageMs: count, note: broadcast });
export type SentNote = z.infer<typeof sentNote>;
