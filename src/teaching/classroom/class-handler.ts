/** Answers students' requests, one at a time. A student who gets no reply can safely repeat the request. */

import { isDeepStrictEqual } from "node:util";
import { SerialQueue } from "../../platform/base/index.ts";
import { FsError, type Runtime } from "../../runtime/index.ts";
import { getLargePath } from "../homework/index.ts";
import { createRestoredEvent } from "../lab-engine/index.ts";
import { Accounts } from "./accounts.ts";
import { Attendance } from "./attendance.ts";
import { type ClassStore, getHandoutPath, getWorkFolder, getWorkPath } from "./class-store.ts";
import { labsMax, parseJson } from "./fields.ts";
import { pieceBytes } from "./handout.ts";
import type { StudentName } from "./identity.ts";
import { type ClassRequest, classRequest, type RefusalReason, type ReplyTo, type RequestOf } from "./messages.ts";
import { broadcast, type SentNote } from "./note.ts";
import { recordQuotas } from "./quotas.ts";
import { getLatestReceipts, type Student, type StudentLine } from "./student.ts";
import { Uploads } from "./uploads.ts";

export interface ClassHandlerOptions {
  readonly onJoin?: (student: StudentName) => void;
  /** How many students may join from one IP address. A whole class may share one behind a router. Default: 60. */
  readonly perAddress?: number;
}

const notesPerReply = 20;
/** Smaller differences between clocks are ignored. */
const skewMs = 5_000;

export class ClassHandler {
  readonly #runtime: Runtime;
  readonly #store: ClassStore;
  readonly #options: ClassHandlerOptions;
  readonly #accounts: Accounts;
  readonly #uploads: Uploads;
  readonly #attendance: Attendance;
  /** The store allows one writer at a time. */
  readonly #writes = new SerialQueue();

  constructor(runtime: Runtime, store: ClassStore, options: ClassHandlerOptions = {}) {
    this.#runtime = runtime;
    this.#store = store;
    this.#options = options;
    this.#accounts = new Accounts(runtime, store, options.perAddress ?? 60);
    this.#uploads = new Uploads(runtime, store);
    this.#attendance = new Attendance(runtime, store);
  }

  /** Handles one request and returns the reply. `from` is the sender's address. */
  async answer(frame: Uint8Array, from: string): Promise<Uint8Array> {
    const request = parseJson(classRequest, new TextDecoder().decode(frame));
    const reply = request === null ? "unreadable" : await this.#run(() => this.#handle(request, from));
    return Buffer.from(JSON.stringify(typeof reply === "string" ? { status: "refused", reason: reply } : reply));
  }

  /** Marks silent students. The server calls this every few seconds. */
  async maintain(): Promise<void> {
    await this.#run(() => this.#attendance.markSilent());
  }

  async #run<T>(work: () => Promise<T>): Promise<T | "disk"> {
    try {
      return await this.#writes.run(() => this.#store.readNotes().then(work));
    } catch (error) {
      // A full disk must not end the class. Students resend whatever was not confirmed.
      if (!(error instanceof FsError)) throw error;
      this.#runtime.log.error(`the class could not read or write its files: ${error.message}`);
      return "disk";
    }
  }

  async #handle(request: ClassRequest, from: string): Promise<object | RefusalReason> {
    const store = this.#store;
    if (request.method === "lookup") return this.#accounts.lookUp(request);
    if (request.classId !== store.info.id) return "other-class";
    if (request.method === "join") {
      const reply = await this.#accounts.join(request, from);
      if (typeof reply !== "string") this.#options.onJoin?.({ number: request.number, name: reply.name });
      return reply;
    }
    const student = this.#accounts.authenticate(request.id, request.key);
    if (student === null) return "signed-out";
    await this.#attendance.markHeard(student);
    const atMs = this.#runtime.clock.nowMs();
    switch (request.method) {
      case "events":
        return this.#receiveEvents(student, request);
      case "upload":
        return this.#uploads.receive(student, request);
      case "upload-large":
        return this.#uploads.receiveLarge(student, request);
      case "download":
        return this.#readPiece(student, request);
      case "progress": {
        const event = createRestoredEvent(student.progress, request.lab, atMs);
        return event === null ? "missing" : { event };
      }
      case "data":
        return selectLines(await store.readLines(student.id), request.from);
      case "offers":
        return { offers: store.info.labs };
      case "leave":
        await store.add(student.id, [{ line: "left", atMs }]);
        return {};
      case "forget":
        return (await this.#accounts.remove(student, request.pinProof, from)) ?? {};
    }
  }

  async #receiveEvents(student: Student, request: RequestOf<"events">): Promise<ReplyTo<"events">> {
    const store = this.#store;
    const nowMs = this.#runtime.clock.nowMs();
    const shift = Math.abs(nowMs - request.nowMs) < skewMs ? 0 : nowMs - request.nowMs;
    const known = student.progress.labs;
    const lines = request.events.flatMap(({ id, event }): StudentLine[] => {
      // Skip restored progress for a lab that this class already has, because the progress came from here.
      const isEcho = event.event === "restored" && (known.has(event.lab) || known.size >= labsMax);
      if (isEcho || store.hasEvent(student.id, id)) return [];
      return [{ line: "event", id, event: { ...event, atMs: Math.max(0, Math.min(event.atMs + shift, nowMs)) } }];
    });
    const { problem } = request;
    if (problem !== undefined && !isDeepStrictEqual(problem, student.problem)) lines.push({ line: "problem", problem });
    // Near the limit, failed checks and problems are dropped, so that finished steps still fit.
    const kept = store.countBytes(student.id) < recordQuotas.failedChecks ? lines : lines.filter(isEssential);
    const isFull = kept.length > 0 && store.countBytes(student.id) >= recordQuotas.events;
    if (kept.length > 0 && !isFull) await store.add(student.id, kept);
    const { progress, receipts } = store.findStudent(student.id) ?? student;
    return {
      isFull,
      ...listNotesAfter(store, request.note, nowMs),
      labs: [...progress.labs.keys()].sort((a, b) => Number(a === progress.current) - Number(b === progress.current)),
      receipts: [...getLatestReceipts(receipts).values()],
    };
  }

  async #readPiece(
    student: Student,
    { digest, from }: RequestOf<"download">,
  ): Promise<ReplyTo<"download"> | RefusalReason> {
    const { folder, info } = this.#store;
    const { fs } = this.#runtime;
    let path = getLargePath(getWorkFolder(student.id), digest);
    if (student.versions.some((each) => each.digest === digest)) path = getWorkPath(student.id, digest);
    else if (info.labs.some((each) => each.digest === digest)) path = getHandoutPath(digest);
    else if ((await fs.stat(`${folder}/${path}`)) === null) return "missing";
    const file = await fs.open(`${folder}/${path}`, "read");
    try {
      const piece = Buffer.alloc(Math.max(0, Math.min(pieceBytes, (await file.size()) - from)));
      return { piece: piece.length === 0 ? "" : piece.toString("base64", 0, await file.read(piece, from)) };
    } finally {
      await file.close();
    }
  }
}

function isEssential(line: StudentLine): boolean {
  if (line.line === "problem") return line.problem === null;
  return line.line === "event" && (line.event.event !== "checked" || line.event.met);
}

function listNotesAfter(store: ClassStore, after: number, nowMs: number): Pick<ReplyTo<"events">, "note" | "notes"> {
  const last = Math.min(store.notes.length, after + notesPerReply);
  const notes = store.notes.slice(after, last).flatMap((each, index): SentNote[] => {
    const note = broadcast.safeParse(each).data;
    return note === undefined ? [] : [{ n: after + index + 1, ageMs: Math.max(0, nowMs - note.atMs), note }];
  });
  return { note: Math.max(after, last), notes };
}

/**
 * Returns one page of a student's record. Hashes are removed, because the next user of a computer that is still signed
 * in could use them to guess the PIN.
 */
function selectLines(all: readonly string[], from: number): ReplyTo<"data"> {
  const lines: string[] = [];
  let bytes = 0;
  for (const line of all.slice(from)) {
    bytes += Buffer.byteLength(JSON.stringify(line));
    if (bytes > pieceBytes && lines.length > 0) break;
    lines.push(line.replaceAll(/"(pin|key)Hash":"\w*"?,?/g, ""));
  }
  const next = from + lines.length;
  return { lines, next: next < all.length ? next : null };
}
