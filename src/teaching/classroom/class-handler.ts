/**
 * Answers the students' questions to a class.
 * It takes events in the order of their numbers, each once, so a student without an answer simply sends them again.
 * Every message gets a short answer, and no message can make anything grow without end.
 */
import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { isSameSecret } from "../../platform/base/index.ts";
import { FsError, type RequestHandler, type Runtime } from "../../runtime/index.ts";
import { Attendance } from "./attendance.ts";
import type { ClassStore } from "./class-store.ts";
import { createOffer, type LabOffer, pieceBytes, type ServedLab } from "./handout.ts";
import { type ClassRequest, encodeMessage, parseRequest, type RefusalReason, type Reply } from "./messages.ts";
import type { SentNote } from "./note.ts";
import { shortenText, toSharedEvent } from "./shared-event.ts";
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

export interface ClassHandlerOptions {
  /** Called for each new student. */
  readonly onJoin?: (student: Student) => void;
  /**
   * The most rows of one address, so that one machine cannot take them all.
   * Behind a router, a whole class may have the same address.
   */
  readonly perAddress?: number;
  /** The lab that students of the class may fetch. */
  readonly lab?: ServedLab | null;
  /** Until this ends, students whose machines fall silent are marked in the book. */
  readonly whileServed?: AbortSignal;
}

export function createClassHandler(
  runtime: Runtime,
  store: ClassStore,
  options: ClassHandlerOptions = {},
): RequestHandler {
  const { onJoin, perAddress = 60, whileServed, lab = null } = options;
  const handout = { offer: lab && createOffer(lab), zip: Buffer.from(lab?.zip ?? []) };
  const attendance = new Attendance(runtime, store);
  if (whileServed !== undefined) void attendance.watch(whileServed);
  return async (frame, from) => {
    const question = parseRequest(frame);
    if (question === null) return encodeMessage(createRefusal("unreadable"));
    const isNew = store.findStudent(question.id) === null;
    const respond = () => handleRequest(runtime, store, question, { address: from, perAddress }, handout);
    const reply = await attendance.track(question.id, respond).catch((error: unknown) => {
      // A full disk must not end the class. Events that were not stored are sent again.
      if (!(error instanceof FsError)) throw error;
      runtime.log.error(`the class could not save the events of ${question.id}: ${error.message}`);
      return createRefusal("full");
    });
    const student = store.findStudent(question.id);
    if (isNew && student !== null) onJoin?.(student);
    return encodeMessage(reply);
  };
}

interface Requester {
  readonly address: string;
  readonly perAddress: number;
}

async function handleRequest(
  runtime: Runtime,
  store: ClassStore,
  question: ClassRequest,
  requester: Requester,
  { offer, zip }: { readonly offer: LabOffer | null; readonly zip: Buffer },
): Promise<Reply> {
  await store.readNotes();
  const { id, key } = question;
  if (store.isRemoved(id)) {
    if (store.findStudent(id) !== null) await store.forget(id);
    return createRefusal("unknown");
  }
  const student = store.findStudent(id);
  if (student !== null && !isSameSecret(hashKey(key), student.keyHash)) return createRefusal("unknown");
  if (question.ask === "join") return join(runtime, store, student, question, requester);
  if (student === null) return createRefusal("unknown");
  switch (question.ask) {
    case "events":
      return takeEvents(runtime, store, student, question);
    case "data":
      return createDataReply(await store.readLines(id), question.from);
    case "offer":
      return { v: 1, said: "offer", offer };
    case "lab":
      return { v: 1, said: "lab", piece: zip.subarray(question.from, question.from + pieceBytes).toString("base64") };
    case "leave":
      if (question.forget) await store.forget(id);
      else await store.add(id, [{ v: 1, line: "left", atMs: runtime.clock.nowMs() }]);
      return { v: 1, said: "bye" };
  }
}

async function join(
  { clock }: Runtime,
  store: ClassStore,
  student: Student | null,
  { id, key, name: requestedName, takesFaults }: ClassRequest & { readonly ask: "join" },
  { address: from, perAddress }: Requester,
): Promise<Reply> {
  const others = store.students.filter((other) => other.id !== id);
  const name = findFreeName(requestedName.trim(), others);
  if (name === "") return createRefusal("name");
  if (student === null && others.length >= studentsMax) return createRefusal("full");
  if (student === null && others.filter((other) => other.from === from).length >= perAddress)
    return createRefusal("address");
  await store.add(id, [{ v: 1, line: "joined", atMs: clock.nowMs(), name, keyHash: hashKey(key), takesFaults, from }]);
  return { v: 1, said: "welcome", name, note: store.notes.length };
}

/**
 * Two students may have the same name. The later one gets a number, so that the board and the exported
 * table tell them apart.
 */
function findFreeName(requested: string, others: readonly Student[]): string {
  const taken = new Set(others.map(({ name }) => name.toLowerCase()));
  let name = shortenText(requested, nameLength);
  for (let number = 2; taken.has(name.toLowerCase()); number++) {
    const suffix = ` (${number})`;
    name = `${shortenText(requested, nameLength - suffix.length)}${suffix}`;
  }
  return name;
}

async function takeEvents(
  { clock }: Runtime,
  store: ClassStore,
  student: Student,
  { nowMs, log, from, events, note, problem }: ClassRequest & { readonly ask: "events" },
): Promise<Reply> {
  const isNewLog = log !== student.log;
  const next = isNewLog ? 0 : student.next;
  const skew = clock.nowMs() - nowMs;
  const shift = Math.abs(skew) < skewMs ? 0 : skew;
  const lines = events.slice(0, eventsAtOnce).flatMap((value, index): StudentLine[] => {
    const event = toSharedEvent(value);
    const n = from + index;
    const adjusted = event === null ? null : { ...event, atMs: Math.max(0, event.atMs + shift) };
    return from > next || n < next || n >= eventsMax ? [] : [{ v: 1, line: "event", n, event: adjusted }];
  });
  const all: StudentLine[] = isNewLog ? [{ v: 1, line: "log", log }, ...lines] : lines;
  const hasChanged = problem !== undefined && !isDeepStrictEqual(problem, student.problem ?? null);
  if (hasChanged && (problem === null || (student.problemChanges ?? 0) < eventsMax))
    all.push({ v: 1, line: "problem", problem });
  if (all.length > 0) await store.add(student.id, all);
  const known = store.findStudent(student.id)?.next ?? 0;
  return { v: 1, said: "heard", next: known, ...listNotesAfter(store, note, clock.nowMs()) };
}

function listNotesAfter(
  store: ClassStore,
  note: number,
  nowMs: number,
): { readonly note: number; readonly notes: SentNote[] } {
  const last = Math.min(store.notes.length, note + notesAtOnce);
  const notes = store.notes.slice(note, last).flatMap((each, index): SentNote[] => {
    if (each === null || each.kind === "remove") return [];
    return [{ n: note + index + 1, ageMs: Math.max(0, nowMs - each.atMs), note: each }];
  });
  return { note: Math.max(note, last), notes };
}

function createDataReply(lines: readonly string[], from: number): Reply {
  const batch: string[] = [];
  let bytes = 0;
  for (const line of lines.slice(from)) {
    bytes += Buffer.byteLength(JSON.stringify(line)) + 1;
    if (bytes > dataBytes) break;
    batch.push(line);
  }
  const next = from + batch.length;
  return { v: 1, said: "data", lines: batch, next: next < lines.length && batch.length > 0 ? next : null };
}

function createRefusal(why: RefusalReason): Reply {
  return { v: 1, said: "refused", why };
}

function hashKey(key: string): string {
  return createHash("sha256").update(key).digest("hex");
}
