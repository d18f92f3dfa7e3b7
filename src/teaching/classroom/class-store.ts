/**
 * Stores a class on the teacher's machine: its identity, a file for each student, and the teacher's notes.
 * Files only grow, so several processes can read them at the same time: the one that serves the class, its board,
 * and commands that send notes.
 */
import { makeDurableDirectory, type Runtime } from "../../runtime/index.ts";
import { LineFile } from "../lab-engine/index.ts";
import { type Note, parseNote } from "./note.ts";
import { readRecord, writeRecord } from "./record-file.ts";
import { parseCount, parseToken } from "./shared-event.ts";
import { applyStudentLine, parseJson, parseStudentLine, type Student, type StudentLine } from "./student.ts";

export interface ClassInfo {
  readonly id: string;
  readonly port: number;
  readonly startedMs: number;
  /** The words for joining that were last shown. */
  readonly words: readonly string[];
  /** The identity of the process that serves the class, or did. */
  readonly server: string;
}

/** A note without the time at which it was written. */
export type NewNote = Note extends infer N ? (N extends Note ? Omit<N, "v" | "atMs"> : never) : never;

const factsFile = "class.json";
const studentIdBytes = 8;

export class ClassStore {
  readonly #runtime: Runtime;
  readonly #folder: string;
  readonly #students = new Map<string, { readonly file: LineFile; student: Student | null }>();
  #notesFile: LineFile;
  #notes: (Note | null)[] = [];
  #facts: ClassInfo;

  private constructor(runtime: Runtime, folder: string, facts: ClassInfo) {
    this.#runtime = runtime;
    this.#folder = folder;
    this.#facts = facts;
    this.#notesFile = new LineFile(runtime, `${folder}/notes.ndjson`);
  }

  /** Returns null when no class was served here. */
  static async open(runtime: Runtime, folder: string): Promise<ClassStore | null> {
    const facts = await readFacts(runtime, folder);
    if (facts === null) return null;
    const store = new ClassStore(runtime, folder, facts);
    await store.refresh();
    return store;
  }

  static async create(runtime: Runtime, folder: string, port: number): Promise<ClassStore> {
    const facts = { id: generateId(runtime), port, startedMs: runtime.clock.nowMs(), words: [], server: "" };
    await makeDurableDirectory(runtime.fs, `${folder}/students`);
    const store = new ClassStore(runtime, folder, facts);
    await store.keep({});
    return store;
  }

  get facts(): ClassInfo {
    return this.#facts;
  }

  /** In the order in which they joined. */
  get students(): readonly Student[] {
    const all = [...this.#students.values()].flatMap(({ student }) => (student === null ? [] : [student]));
    return all.sort((a, b) => a.joinedMs - b.joinedMs || (a.id < b.id ? -1 : 1));
  }

  /** In the order of their numbers, from 1. Null means an unreadable note. */
  get notes(): readonly (Note | null)[] {
    return this.#notes;
  }

  findStudent(id: string): Student | null {
    return this.#students.get(id)?.student ?? null;
  }

  /** Returns true if the teacher has removed this row, and it does not come back. */
  isRemoved(id: string): boolean {
    return this.#notes.some((note) => note?.kind === "remove" && note.student === id);
  }

  async keep(facts: Partial<Pick<ClassInfo, "port" | "words" | "server">>): Promise<void> {
    this.#facts = { ...this.#facts, ...facts };
    await writeRecord(this.#runtime, this.#folder, factsFile, this.#facts);
  }

  get isServed(): boolean {
    const [pid = "", identity] = this.#facts.server.split(" ");
    return identity !== undefined && this.#runtime.processes.getIdentity(Number(pid)) === identity;
  }

  /** Reads what other processes have written. Another class may have replaced this one. */
  async refresh(): Promise<void> {
    const facts = (await readFacts(this.#runtime, this.#folder)) ?? this.#facts;
    if (facts.id !== this.#facts.id) {
      this.#students.clear();
      this.#notes = [];
      this.#notesFile = new LineFile(this.#runtime, this.#notesFile.path);
    }
    this.#facts = facts;
    await this.readNotes();
    // The teacher may delete the class while a board shows it.
    const folder = `${this.#folder}/students`;
    const names = (await this.#runtime.fs.stat(folder)) === null ? [] : await this.#runtime.fs.list(folder);
    const ids = names.flatMap((name) => /^([0-9a-f]{16})\.ndjson$/.exec(name)?.[1] ?? []);
    for (const id of this.#students.keys()) if (!ids.includes(id)) this.#students.delete(id);
    for (const id of ids) await this.#read(id);
  }

  async readNotes(): Promise<void> {
    for (const line of await this.#notesFile.read()) this.#notes.push(parseNote(parseJson(line)));
  }

  async postNote(note: NewNote): Promise<void> {
    await this.#notesFile.append([JSON.stringify({ v: 1, atMs: this.#runtime.clock.nowMs(), ...note })]);
    await this.readNotes();
  }

  /** Only the process that serves the class may call it. */
  async add(id: string, lines: readonly StudentLine[]): Promise<void> {
    await this.#getEntry(id).file.append(lines.map((line) => JSON.stringify(line)));
    await this.#read(id);
  }

  /** Returns everything that is stored of a student, unchanged. */
  async readLines(id: string): Promise<string[]> {
    return new LineFile(this.#runtime, this.#getEntry(id).file.path).read();
  }

  async forget(id: string): Promise<void> {
    await this.#runtime.fs.remove(this.#getEntry(id).file.path);
    this.#students.delete(id);
  }

  async #read(id: string): Promise<void> {
    const entry = this.#getEntry(id);
    for (const text of await entry.file.read()) {
      const line = parseStudentLine(text);
      if (line !== null) entry.student = applyStudentLine(id, entry.student, line);
    }
  }

  #getEntry(id: string) {
    const known = this.#students.get(id);
    if (known !== undefined) return known;
    const entry = { file: new LineFile(this.#runtime, `${this.#folder}/students/${id}.ndjson`), student: null };
    this.#students.set(id, entry);
    return entry;
  }
}

/** Makes the id of a class or a student: 16 hexadecimal digits. */
export function generateId({ random }: Runtime): string {
  return Buffer.from(random.bytes(studentIdBytes)).toString("hex");
}

async function readFacts(runtime: Runtime, folder: string): Promise<ClassInfo | null> {
  const value = await readRecord(runtime, `${folder}/${factsFile}`);
  const id = parseToken(value?.id);
  const port = parseCount(value?.port);
  const startedMs = parseCount(value?.startedMs);
  const words = Array.isArray(value?.words) ? value.words.flatMap((code) => parseToken(code) ?? []) : [];
  const server = typeof value?.server === "string" ? value.server : "";
  return id === null || port === null || startedMs === null ? null : { id, port, startedMs, words, server };
}
