/** Decides on the server who may claim a student number, whether a PIN is right, and whether a session is valid. */
import { isSameSecret } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { ClassStore } from "./class-store.ts";
import { findByNumber, generateId, hashSecret } from "./identity.ts";
import type { RefusalReason, ReplyTo, RequestOf } from "./messages.ts";
import type { Note } from "./note.ts";
import type { Student } from "./student.ts";

/** Maximum students in a class without a roster: twice a large classroom. */
const studentsMax = 120;
/** The maximum number of lines in a student's record. That lasts for over a day, even if every check adds a line. */
export const linesMax = 60_000;
/** Maximum wrong PINs for one number within `lockMs`. */
const wrongPinsMax = 5;
const lockMs = 10 * 60_000;
/** How long a PIN reset is valid. It is short because anybody who knows the student number can set the new PIN. */
const resetMs = 15 * 60_000;
const keyBytes = 16;

export class Accounts {
  readonly #runtime: Runtime;
  readonly #store: ClassStore;
  readonly #perAddress: number;

  constructor(runtime: Runtime, store: ClassStore, perAddress: number) {
    this.#runtime = runtime;
    this.#store = store;
    this.#perAddress = perAddress;
  }

  lookUp({ number, previous }: Pick<RequestOf<"lookup">, "number" | "previous">): ReplyTo<"lookup"> | RefusalReason {
    const store = this.#store;
    const row = findByNumber(store.rows, number);
    if (row === undefined && store.info.roster !== null) return "not-listed";
    const reset = row && this.#findReset(row);
    if (reset && this.#runtime.clock.nowMs() - reset.atMs > resetMs) return "reset-expired";
    const claim = reset ? "reset" : "claimed";
    return {
      classId: store.info.id,
      className: store.name,
      number: row?.number ?? number,
      name: row?.name ?? "",
      state: row?.login ? claim : "new",
      knowsPrevious: store.findStudent(previous ?? "") !== null,
    };
  }

  /** Starts a session, which replaces the student's session on any other computer. */
  async join(request: RequestOf<"join">, from: string): Promise<ReplyTo<"join"> | RefusalReason> {
    const store = this.#store;
    const found = this.lookUp({ number: request.number, previous: null });
    if (typeof found === "string") return found;
    const name = found.name || request.name.trim();
    if (name === "") return "name";
    const student = findByNumber(store.students, found.number);
    let refusal = student === undefined ? this.#checkRoom(from) : null;
    if (student !== undefined && found.state === "claimed") refusal = await this.checkPin(student, request.pinProof);
    if (refusal !== null) return refusal;
    const id = student?.id ?? generateId(this.#runtime);
    // A student whose events have reached the limit must still be able to join and restore.
    if (store.countLines(id) >= 2 * linesMax) return "quota";
    const key = generateId(this.#runtime, keyBytes);
    const atMs = this.#runtime.clock.nowMs();
    const allowsFaults = request.allowsFaults ?? student?.login?.allowsFaults ?? false;
    const shown = { name, allowsFaults, note: store.notes.length };
    const hashes = { pinHash: hashSecret(request.pinProof), keyHash: hashSecret(key) };
    try {
      await store.add(id, [
        { line: "joined", atMs, number: found.number, ...shown, ...hashes, isShared: request.isShared, from },
      ]);
    } catch (error) {
      // Delete the incomplete record, or a retry would create a second one for the same student number.
      if (student === undefined) await store.forget(id);
      throw error;
    }
    return { id, key, ...shown, nowMs: atMs };
  }

  /** Returns null unless the key belongs to the student's current session. */
  authenticate(id: string, key: string): Student | null {
    const student = this.#store.findStudent(id);
    if (!student?.login || student.hasLeft || this.#findReset(student)) return null;
    return isSameSecret(hashSecret(key), student.login.keyHash) ? student : null;
  }

  /** Returns null if the PIN is right. Wrong attempts are stored, so restarting the server does not lift a lock. */
  async checkPin(student: Student, pinProof: string): Promise<RefusalReason | null> {
    const atMs = this.#runtime.clock.nowMs();
    if (student.wrongPinsMs.filter((ms) => atMs - ms < lockMs).length >= wrongPinsMax) return "locked";
    if (isSameSecret(hashSecret(pinProof), student.login?.pinHash ?? "")) return null;
    await this.#store.add(student.id, [{ line: "wrong-pin", atMs }]);
    return "pin";
  }

  #checkRoom(from: string): RefusalReason | null {
    const { students, info } = this.#store;
    if (info.roster === null && students.length >= studentsMax) return "full";
    return students.filter(({ login }) => login?.from === from).length >= this.#perAddress ? "address" : null;
  }

  #findReset({ id, login }: Student): Note | null {
    const since = this.#store.notes.slice(login?.note);
    return since.findLast((note) => note?.kind === "reset-pin" && note.student === id) ?? null;
  }
}
