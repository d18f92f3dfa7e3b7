/** Decides on the server who may claim a student number, whether a PIN is right, and whether a session is valid. */
import { isSameSecret } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { computeClaimCode } from "./claim-codes.ts";
import type { ClassStore } from "./class-store.ts";
import { findByNumber, generateId, hashCode, hashSecret, toNumberKey, toSpokenCode } from "./identity.ts";
import { isLocked } from "./locks.ts";
import type { RefusalReason, ReplyTo, RequestOf } from "./messages.ts";
import { manyClaims, ownRemovalsMax, recordQuotas } from "./quotas.ts";
import type { Student } from "./student.ts";

/** Maximum students in a class without a roster: twice a large classroom. */
const studentsMax = 120;
/** How long the code of a PIN reset is valid. */
const resetMs = 15 * 60_000;
const keyBytes = 16;

/** Ends the student's session and disables their PIN. Returns the one-time code with which they choose a new PIN. */
export async function resetPin(runtime: Runtime, store: ClassStore, student: string): Promise<string> {
  const code = toSpokenCode(generateId(runtime));
  await store.postNote({ kind: "reset-pin", student, codeHash: hashCode(code) });
  return code;
}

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
      needsName: !row?.name,
      needsClaimCode: !row?.login && store.info.needsClaimCodes === true,
      state: row?.login ? claim : "new",
      knowsPrevious: store.findStudent(previous ?? "") !== null,
    };
  }

  /** Starts a session, which replaces the student's session on any other computer. */
  async join(request: RequestOf<"join">, from: string): Promise<ReplyTo<"join"> | RefusalReason> {
    const store = this.#store;
    const found = this.lookUp({ number: request.number, previous: null });
    if (typeof found === "string") return found;
    const name = findByNumber(store.rows, found.number)?.name || request.name.trim();
    if (name === "") return "name";
    const claimHash = hashCode(computeClaimCode(store.info, found.number));
    if (found.needsClaimCode && !isSameSecret(hashCode(request.claimCode ?? ""), claimHash)) return "claim-code";
    const student = findByNumber(store.students, found.number);
    const refusal = student === undefined ? this.#checkRoom(from) : await this.#checkOwner(student, request, from);
    if (refusal !== null) return refusal;
    const id = student?.id ?? generateId(this.#runtime);
    // A student whose events have reached the limit must still be able to join and restore.
    if (store.countBytes(id) >= recordQuotas.joins) return "quota";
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
      if (student === undefined) await store.discard(id);
      throw error;
    }
    return { id, key, ...shown, nowMs: atMs, serverProof: hashSecret(`${store.info.secret} ${id}`) };
  }

  /** Removes a student at their own request. Returns null if that succeeded. The teacher can undo it. */
  async remove(student: Student, pinProof: string, from: string): Promise<RefusalReason | null> {
    const refusal = await this.#checkPin(student, pinProof, from);
    if (refusal !== null) return refusal;
    const earlier = this.#listSelfRemoved().filter(({ number }) => toNumberKey(number) === toNumberKey(student.number));
    if (earlier.length >= ownRemovalsMax) return "quota";
    await this.#store.postNote({ kind: "remove", student: student.id, from });
    return null;
  }

  /** Returns null unless the key belongs to the student's current session. */
  authenticate(id: string, key: string): Student | null {
    const student = this.#store.findStudent(id);
    if (!student?.login || student.hasLeft || this.#findReset(student)) return null;
    return isSameSecret(hashSecret(key), student.login.keyHash) ? student : null;
  }

  async #checkOwner(student: Student, request: RequestOf<"join">, from: string): Promise<RefusalReason | null> {
    const reset = this.#findReset(student);
    if (reset === null) return this.#checkPin(student, request.pinProof, from);
    return isSameSecret(hashCode(request.resetCode ?? ""), reset.codeHash) ? null : "reset-code";
  }

  /** Returns null if the PIN is right. Wrong attempts are stored, so restarting the server does not lift a lock. */
  async #checkPin(student: Student, pinProof: string, from: string): Promise<RefusalReason | null> {
    const atMs = this.#runtime.clock.nowMs();
    if (isLocked(student.wrongPins, { atMs, from }, student.login?.from ?? "")) return "locked";
    if (isSameSecret(hashSecret(pinProof), student.login?.pinHash ?? "")) return null;
    await this.#store.add(student.id, [{ line: "wrong-pin", atMs, from }]);
    return "pin";
  }

  #checkRoom(from: string): RefusalReason | null {
    const { students, removals, info } = this.#store;
    const byTeacher = removals.filter((removal) => removal.from === null && removal.atMs >= info.startedMs);
    if (byTeacher.filter(({ student }) => student.login?.from === from).length >= manyClaims) return "address-blocked";
    if (info.roster === null && students.length >= studentsMax) return "full";
    const claims = [...students, ...this.#listSelfRemoved()];
    return claims.filter(({ login }) => login?.from === from).length >= this.#perAddress ? "address" : null;
  }

  #listSelfRemoved(): Student[] {
    return this.#store.removals.flatMap(({ student, from }) => (from === null ? [] : student));
  }

  #findReset({ id, login }: Student) {
    const resets = this.#store.notes.slice(login?.note).filter((note) => note?.kind === "reset-pin");
    return resets.findLast(({ student }) => student === id) ?? null;
  }
}
