/**
 * The questions of students to a class, and its answers, as JSON in one frame each.
 * Both sides check what they get, since anybody on the network can send. This code is pure.
 */
import { isRecord } from "../../platform/base/index.ts";
import { type LabOffer, parseOffer } from "./handout.ts";
import { parseNote, type SentNote } from "./note.ts";
import { parseCount, parseToken, type SharedProblem, shortenText, toSharedProblem } from "./shared-event.ts";
import { nameLength, parseJson } from "./student.ts";

/** The largest frame in both directions. Whoever sends more is disconnected. */
export const messageBytes = 64 * 1024;

export type ClassRequest = { readonly v: 1; readonly id: string; readonly key: string } & (
  | { readonly ask: "join"; readonly name: string; readonly takesFaults: boolean }
  | {
      readonly ask: "events";
      readonly nowMs: number;
      /** The id of the student's file. A new file gets a new id, and its events are numbered anew. */
      readonly log: string;
      /** The number of the first of `events`. */
      readonly from: number;
      readonly events: readonly unknown[];
      /** The last note that the student has. */
      readonly note: number;
      /** Null means that the cluster has no problem. Undefined means that the sender has not looked. */
      readonly problem?: SharedProblem | null | undefined;
    }
  /** Asks for what the class stores of the student, a few lines at a time. */
  | { readonly ask: "data"; readonly from: number }
  /** Asks which lab the class hands out. */
  | { readonly ask: "offer" }
  /** Asks for a piece of that lab, from this byte on. */
  | { readonly ask: "lab"; readonly from: number }
  | { readonly ask: "leave"; readonly forget: boolean }
);

export type RefusalReason = "unreadable" | "unknown" | "name" | "full" | "address";

/** The `name` of a welcome is the name on the board. Null means the requested one. */
export type Reply = { readonly v: 1 } & (
  | { readonly said: "welcome"; readonly name: string | null; readonly note: number }
  /** `next`: the event that the class wants now. `note`: the number of the last note. */
  | { readonly said: "heard"; readonly next: number; readonly note: number; readonly notes: readonly SentNote[] }
  /** `next`: the line to continue with. Null means that these were the last lines. */
  | { readonly said: "data"; readonly lines: readonly string[]; readonly next: number | null }
  | { readonly said: "offer"; readonly offer: LabOffer | null }
  /** `piece` is in Base64. */
  | { readonly said: "lab"; readonly piece: string }
  | { readonly said: "bye" }
  | { readonly said: "refused"; readonly why: RefusalReason }
);

/** Returns null when the frame is no question of this version. */
export function parseRequest(frame: Uint8Array): ClassRequest | null {
  const value = parseJson(new TextDecoder().decode(frame));
  if (!isRecord(value) || value.v !== 1 || typeof value.id !== "string" || !/^[0-9a-f]{16}$/.test(value.id))
    return null;
  const key = parseToken(value.key);
  if (key === null) return null;
  const head = { v: 1, id: value.id, key } as const;
  const from = parseCount(value.from);
  const nowMs = parseCount(value.nowMs);
  const note = parseCount(value.note);
  const log = parseToken(value.log);
  const problem = value.problem === undefined ? undefined : toSharedProblem(value.problem);
  switch (value.ask) {
    case "join":
      return typeof value.name === "string"
        ? { ...head, ask: "join", name: value.name, takesFaults: value.takesFaults === true }
        : null;
    case "events":
      return from === null || nowMs === null || note === null || log === null || !Array.isArray(value.events)
        ? null
        : { ...head, ask: "events", nowMs, log, from, events: value.events, note, problem };
    case "data":
    case "lab":
      return from === null ? null : { ...head, ask: value.ask, from };
    case "offer":
      return { ...head, ask: "offer" };
    case "leave":
      return { ...head, ask: "leave", forget: value.forget === true };
    default:
      return null;
  }
}

/** Returns null when the frame is no answer of a class. */
export function parseReply(frame: Uint8Array): Reply | null {
  const value = parseJson(new TextDecoder().decode(frame));
  if (!isRecord(value) || value.v !== 1) return null;
  const next = parseCount(value.next);
  const note = parseCount(value.note);
  switch (value.said) {
    case "welcome":
      return note === null ? null : { v: 1, said: "welcome", name: parseName(value.name), note };
    case "heard":
      return next === null || note === null || !Array.isArray(value.notes)
        ? null
        : { v: 1, said: "heard", next, note, notes: value.notes.flatMap(parseSentNote) };
    case "data": {
      const lines = Array.isArray(value.lines) ? value.lines.filter((line) => typeof line === "string") : [];
      return { v: 1, said: "data", lines, next };
    }
    case "offer":
      return { v: 1, said: "offer", offer: parseOffer(value.offer) };
    case "lab":
      return typeof value.piece === "string" ? { v: 1, said: "lab", piece: value.piece } : null;
    case "bye":
      return { v: 1, said: "bye" };
    case "refused":
      return { v: 1, said: "refused", why: refusals.find((why) => why === value.why) ?? "unreadable" };
    default:
      return null;
  }
}

export function encodeMessage(message: ClassRequest | Reply): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(message));
}

const refusals: readonly RefusalReason[] = ["unreadable", "unknown", "name", "full", "address"];

function parseName(value: unknown): string | null {
  return typeof value === "string" ? shortenText(value, nameLength) : null;
}

function parseSentNote(value: unknown): SentNote[] {
  if (!isRecord(value)) return [];
  const n = parseCount(value.n);
  const ageMs = parseCount(value.ageMs);
  const note = parseNote(value.note);
  return n === null || ageMs === null || note === null ? [] : [{ n, ageMs, note }];
}
