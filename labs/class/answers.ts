/**
 * Answers the students' questions to a class. It takes events in the order of their numbers, each once, so a student without an answer
 * simply sends them again. Every message gets a short answer, and no message can make anything grow without end.
 */
import { createHash } from "node:crypto";
import { type Answer, FsError, isSameSecret, type Runtime } from "../../src/base/index.ts";
import { Attendance } from "./attendance.ts";
import type { ClassBook } from "./class-book.ts";
import { encoded, type Question, questionOf, type Refusal, type Reply } from "./messages.ts";
import type { ToldNote } from "./note.ts";
import { sharedEvent, shortText } from "./shared-event.ts";
import { nameLength, type Student, type StudentLine } from "./student.ts";

/** The most rows of a board, which is twice a large classroom. */
export const studentsMax = 120;
/** The most events of one student: these are days of checks that see something new every two seconds. */
const eventsMax = 40_000;
const eventsAtOnce = 500;
/** The most notes in one answer; the next answer brings more. */
const notesAtOnce = 20;
const dataBytes = 48 * 1024;
/** Smaller differences between clocks are ignored, since classroom machines are rarely set to the second. */
const skewMs = 5_000;

export interface AnswerOptions {
  /** Called for each new student. */
  readonly onJoin?: (student: Student) => void;
  /** The most rows of one address, so that one machine cannot take them all. Behind a router, a whole class may have the same address. */
  readonly perAddress?: number;
  /** Until this ends, students whose machines fall silent are marked in the book. */
  readonly whileServed?: AbortSignal;
}

export function answersOf(runtime: Runtime, book: ClassBook, options: AnswerOptions = {}): Answer {
  const { onJoin, perAddress = 60, whileServed } = options;
  const attendance = new Attendance(runtime, book);
  if (whileServed !== undefined) void attendance.watch(whileServed);
  return async (frame, from) => {
    const question = questionOf(frame);
    if (question === null) return encoded(refused("unreadable"));
    const isNew = book.student(question.id) === null;
    const answering = () => answer(runtime, book, question, { address: from, perAddress });
    const reply = await attendance.answered(question.id, answering).catch((error: unknown) => {
      // A full disk must not end the class. Events that were not stored are sent again.
      if (!(error instanceof FsError)) throw error;
      runtime.log.error(`the class could not keep what ${question.id} said: ${error.message}`);
      return refused("full");
    });
    const student = book.student(question.id);
    if (isNew && student !== null) onJoin?.(student);
    return encoded(reply);
  };
}

interface Asker {
  readonly address: string;
  readonly perAddress: number;
}

async function answer(runtime: Runtime, book: ClassBook, question: Question, asker: Asker): Promise<Reply> {
  await book.readNotes();
  const { id, key } = question;
  if (book.isRemoved(id)) {
    if (book.student(id) !== null) await book.forget(id);
    return refused("unknown");
  }
  const student = book.student(id);
  if (student !== null && !isSameSecret(hashed(key), student.keyHash)) return refused("unknown");
  if (question.ask === "join") return join(runtime, book, student, question, asker);
  if (student === null) return refused("unknown");
  switch (question.ask) {
    case "events":
      return takeEvents(runtime, book, student, question);
    case "data":
      return data(await book.linesOf(id), question.from);
    case "leave":
      if (question.forget) await book.forget(id);
      else await book.add(id, [{ v: 1, line: "left", atMs: runtime.clock.nowMs() }]);
      return { v: 1, said: "bye" };
  }
}

async function join(
  { clock }: Runtime,
  book: ClassBook,
  student: Student | null,
  { id, key, name: asked, takesFaults }: Question & { readonly ask: "join" },
  { address: from, perAddress }: Asker,
): Promise<Reply> {
  const name = shortText(asked.trim(), nameLength);
  const others = book.students.filter((other) => other.id !== id);
  if (name === "" || others.some((other) => other.name.toLowerCase() === name.toLowerCase())) return refused("name");
  if (student === null && others.length >= studentsMax) return refused("full");
  if (student === null && others.filter((other) => other.from === from).length >= perAddress) return refused("address");
  await book.add(id, [{ v: 1, line: "joined", atMs: clock.nowMs(), name, keyHash: hashed(key), takesFaults, from }]);
  return { v: 1, said: "welcome", note: book.notes.length };
}

async function takeEvents(
  { clock }: Runtime,
  book: ClassBook,
  student: Student,
  { nowMs, log, from, events, note }: Question & { readonly ask: "events" },
): Promise<Reply> {
  const isNewLog = log !== student.log;
  const next = isNewLog ? 0 : student.next;
  const skew = clock.nowMs() - nowMs;
  const shift = Math.abs(skew) < skewMs ? 0 : skew;
  const lines = events.slice(0, eventsAtOnce).flatMap((value, index): StudentLine[] => {
    const event = sharedEvent(value);
    const n = from + index;
    const told = event === null ? null : { ...event, atMs: Math.max(0, event.atMs + shift) };
    return from > next || n < next || n >= eventsMax ? [] : [{ v: 1, line: "event", n, event: told }];
  });
  const all: StudentLine[] = isNewLog ? [{ v: 1, line: "log", log }, ...lines] : lines;
  if (all.length > 0) await book.add(student.id, all);
  const known = book.student(student.id)?.next ?? 0;
  return { v: 1, said: "heard", next: known, ...notesAfter(book, note, clock.nowMs()) };
}

function notesAfter(
  book: ClassBook,
  note: number,
  nowMs: number,
): { readonly note: number; readonly notes: ToldNote[] } {
  const last = Math.min(book.notes.length, note + notesAtOnce);
  const notes = book.notes.slice(note, last).flatMap((each, index): ToldNote[] => {
    if (each === null || each.kind === "remove") return [];
    return [{ n: note + index + 1, ageMs: Math.max(0, nowMs - each.atMs), note: each }];
  });
  return { note: Math.max(note, last), notes };
}

function data(lines: readonly string[], from: number): Reply {
  const told: string[] = [];
  let bytes = 0;
  for (const line of lines.slice(from)) {
    bytes += Buffer.byteLength(JSON.stringify(line)) + 1;
    if (bytes > dataBytes) break;
    told.push(line);
  }
  const next = from + told.length;
  return { v: 1, said: "data", lines: told, next: next < lines.length && told.length > 0 ? next : null };
}

function refused(why: Refusal): Reply {
  return { v: 1, said: "refused", why };
}

function hashed(key: string): string {
  return createHash("sha256").update(key).digest("hex");
}
