/**
 * Stores a class on the teacher's computer. The server, the board and other commands use the folder at the same time,
 * so each file is either append-only or replaced atomically. docs/design/classroom.md lists the files.
 */

import * as z from "zod";
import { basename } from "../../platform/base/paths.ts";
import { listFolderIfExists, makeDurableDirectory, type Runtime } from "../../runtime/index.ts";
import { LineFile } from "../lab-engine/index.ts";
import { count, id, name, parseJson, studentNumber, time, token } from "./fields.ts";
import { labOffer } from "./handout.ts";
import { compareNumbers, generateId, sharedSessionMs, toNumberKey } from "./identity.ts";
import { type NewNote, type Note, storedNote } from "./note.ts";
import { recordBytesMax } from "./quotas.ts";
import { damagedError, damagedNoteError, hasHole, readRecord, writeRecord } from "./record-file.ts";
import { createEmptyStudent, type Student, type StudentLine } from "./student.ts";
import { StudentFile } from "./student-file.ts";

const classInfo = z.object({
  id,
  /** Lets a student's computer recognize this server. It is never sent. */
  secret: token,
  port: count,
  /** When the class was last opened. */
  startedMs: time,
  /** The join codes that were last shown. */
  joinCodes: z.array(token),
  /** The pid and identity of the process that last served the class. */
  server: z.string(),
  /** Null means that any number may join. */
  roster: z.array(z.object({ number: studentNumber, name, siteId: z.string() })).nullable(),
  /** True means that a number can be claimed only with its code from claim-codes.ts. Default: false. */
  needsClaimCodes: z.boolean().optional(),
  labs: z.array(labOffer),
});
export type ClassInfo = z.infer<typeof classInfo>;

/** A removed student, whose record and files stay on disk until the class is deleted. */
export interface Removal {
  readonly student: Student;
  readonly atMs: number;
  /** The address from which the student asked for it. Null means that the teacher removed the student. */
  readonly from: string | null;
}

const secretBytes = 16;

/** Returns null if the folder holds no class. */
export function readClassInfo(runtime: Runtime, folder: string): Promise<ClassInfo | null> {
  return readRecord(runtime, `${folder}/class.json`, classInfo);
}

export function isClassServed({ processes }: Runtime, { server }: ClassInfo): boolean {
  const [pid = "", identity] = server.split(" ");
  return identity !== undefined && processes.getIdentity(Number(pid)) === identity;
}

/** Returns the folder with the versions of a student's files, relative to the class's folder. */
export function getWorkFolder(student: string): string {
  return `work/${student}`;
}

/** Returns the path of a version of a student's files, relative to the class's folder. */
export function getWorkPath(student: string, digest: string): string {
  return `${getWorkFolder(student)}/${digest}.zip`;
}

/** Returns the path of a lab that the class hands out, relative to the class's folder. */
export function getHandoutPath(digest: string): string {
  return `labs/${digest}.zip`;
}

/** Adds a note to the class in `folder`, without reading the class. */
export function appendNote(runtime: Runtime, folder: string, note: NewNote): Promise<void> {
  return new LineFile(runtime, `${folder}/notes.ndjson`).append([
    JSON.stringify({ atMs: runtime.clock.nowMs(), ...note }),
  ]);
}

export class ClassStore {
  readonly folder: string;
  readonly #runtime: Runtime;
  readonly #entries = new Map<string, StudentFile>();
  readonly #removed = new Map<string, Omit<Removal, "student">>();
  #notesFile: LineFile;
  #notes: (Note | null)[] = [];
  /** The number of the last `dismiss` note, or 0. */
  #lastDismissal = 0;
  #info: ClassInfo;

  private constructor(runtime: Runtime, folder: string, info: ClassInfo) {
    this.#runtime = runtime;
    this.folder = folder;
    this.#info = info;
    this.#notesFile = new LineFile(runtime, `${folder}/notes.ndjson`);
  }

  /** Returns null if the folder holds no class. Throws SL-CLASS-DAMAGED. */
  static async open(runtime: Runtime, folder: string): Promise<ClassStore | null> {
    const info = await readClassInfo(runtime, folder);
    if (info === null) return null;
    const store = new ClassStore(runtime, folder, info);
    await store.refresh();
    return store;
  }

  static async create(runtime: Runtime, folder: string, port: number): Promise<ClassStore> {
    const info = { id: generateId(runtime), port, startedMs: runtime.clock.nowMs(), joinCodes: [], server: "" };
    await makeDurableDirectory(runtime.fs, `${folder}/students`);
    const store = new ClassStore(runtime, folder, {
      ...info,
      secret: generateId(runtime, secretBytes),
      roster: null,
      labs: [],
    });
    await store.update({});
    return store;
  }

  get name(): string {
    return basename(this.folder);
  }

  get info(): ClassInfo {
    return this.#info;
  }

  /** The students who have claimed a number. */
  get students(): readonly Student[] {
    return [...this.#entries.keys()].flatMap((each) => this.findStudent(each) ?? []);
  }

  /** All students, sorted by number, including those on the roster who have never joined. */
  get rows(): readonly Student[] {
    const rows = new Map(this.students.map((each) => [toNumberKey(each.number) || each.id, each]));
    for (const { number, name } of this.#info.roster ?? []) {
      const key = toNumberKey(number);
      rows.set(key, {
        ...(rows.get(key) ?? createEmptyStudent(`roster ${key}`, { number, name })),
        number,
        ...(name && { name }),
      });
    }
    return [...rows.values()].sort(compareNumbers);
  }

  /** The teacher's notes, oldest first. A note that a crash has torn, or that the teacher has emptied, is null. */
  get notes(): readonly (Note | null)[] {
    return this.#notes;
  }

  get isServed(): boolean {
    return isClassServed(this.#runtime, this.#info);
  }

  /**
   * Returns a student's record, or null. A student on a shared computer counts as having left once the lesson is over.
   */
  findStudent(id: string): Student | null {
    const student = this.#entries.get(id)?.student;
    if (!student?.login || this.#removed.has(id)) return null;
    const { isShared, atMs, note } = student.login;
    const isOver = note < this.#lastDismissal || this.#runtime.clock.nowMs() - atMs > sharedSessionMs;
    return isShared && isOver ? { ...student, hasLeft: true } : student;
  }

  /** The removals that were not undone, newest first. */
  get removals(): readonly Removal[] {
    return [...this.#removed].reverse().flatMap(([id, removal]) => {
      const student = this.#entries.get(id)?.student;
      return student ? { ...removal, student } : [];
    });
  }

  hasEvent(id: string, eventId: string): boolean {
    return this.#entries.get(id)?.eventIds.has(eventId) === true;
  }

  /** Returns the size of a student's record, without their files. */
  countBytes(id: string): number {
    return this.#entries.get(id)?.file.readBytes ?? 0;
  }

  async update(change: Partial<ClassInfo>): Promise<void> {
    this.#info = classInfo.parse({ ...this.#info, ...change });
    await writeRecord(this.#runtime, `${this.folder}/class.json`, this.#info);
  }

  /** Reads what other processes have written. The class may have been deleted, or created again, meanwhile. */
  async refresh(): Promise<void> {
    const info = (await readClassInfo(this.#runtime, this.folder)) ?? this.#info;
    if (info.id !== this.#info.id) {
      this.#notes = [];
      this.#lastDismissal = 0;
      this.#notesFile = new LineFile(this.#runtime, this.#notesFile.path);
    }
    this.#info = info;
    await this.readNotes();
    const names = await listFolderIfExists(this.#runtime.fs, `${this.folder}/students`);
    const ids = names.flatMap((each) => /^([0-9a-f]{16})\.ndjson$/.exec(each)?.[1] ?? []);
    for (const each of this.#entries.keys()) if (!ids.includes(each)) this.#entries.delete(each);
    for (const each of ids) {
      const { path } = this.#getEntry(each).file;
      if (((await this.#runtime.fs.stat(path))?.size ?? 0) > recordBytesMax) throw damagedError(path);
      await this.#getEntry(each).refresh();
    }
  }

  /**
   * Flushes all student records to disk. A restarted server must do this before it confirms any line, because the
   * previous server may have been killed before flushing.
   */
  async sync(): Promise<void> {
    for (const { file } of this.#entries.values()) await file.sync();
    await this.#runtime.fs.syncDirectory(`${this.folder}/students`);
  }

  /** Throws SL-CLASS-DAMAGED. */
  async readNotes(): Promise<void> {
    const lines = await this.#notesFile.read();
    for (const [index, line] of lines.entries()) {
      const note = parseJson(storedNote, line);
      if (note === null && !isLostNote(line, index === lines.length - 1))
        throw damagedNoteError(this.#notesFile.path, this.#notes.length + 1);
      this.#notes.push(note);
      if (note?.kind === "dismiss") this.#lastDismissal = this.#notes.length;
      if (note?.kind === "remove") this.#removed.set(note.student, { atMs: note.atMs, from: note.from ?? null });
      if (note?.kind === "reinstate") this.#removed.delete(note.student);
    }
  }

  async postNote(note: NewNote): Promise<void> {
    await appendNote(this.#runtime, this.folder, note);
    await this.readNotes();
  }

  /** Appends lines to a student's record, and resolves once they are on disk. Only the server may call it. */
  add(id: string, lines: readonly StudentLine[]): Promise<void> {
    return this.#getEntry(id).append(lines);
  }

  /** Returns the lines of a student's record, each as JSON. */
  readLines(id: string): Promise<string[]> {
    return this.#getEntry(id).readLines();
  }

  /** Deletes the record of a first join that failed. Only the server may call it. */
  async discard(id: string): Promise<void> {
    const { fs } = this.#runtime;
    await fs.remove(this.#getEntry(id).file.path);
    this.#entries.delete(id);
    await fs.syncDirectory(`${this.folder}/students`);
  }

  #getEntry(id: string): StudentFile {
    const entry = this.#entries.get(id) ?? new StudentFile(this.#runtime, `${this.folder}/students`, id);
    this.#entries.set(id, entry);
    return entry;
  }
}

/**
 * Returns true for a line that the teacher has emptied, or that a crash has torn before the note took effect. A torn
 * line that lacks only its end gets its line break from the next note, and is therefore never the last.
 */
function isLostNote(line: string, isLast: boolean): boolean {
  const isCutShort = '{"atMs":'.startsWith(line.slice(0, 8)) && !line.trimEnd().endsWith("}");
  return line.trim() === "" || hasHole(line) || (isCutShort && !isLast);
}
