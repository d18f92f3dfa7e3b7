/**
 * The sessions of a standalone server or a leader: their owners and expiry times. Expiry times are rounded up to
 * whole ticks, so many sessions expire together, and a touch needs two map operations at most.
 * This code is pure: the caller passes the time. Source: SessionTrackerImpl, ExpiryQueue of ZooKeeper 3.8.
 */
import { errorCode, type SessionId } from "../../../platform/wire/zookeeper/index.ts";

interface TrackedSession {
  readonly id: SessionId;
  timeoutMs: number;
  /** When the session expires, in monotonic ms; a multiple of the tick. */
  expiresMs: number;
  closing: boolean;
  /** The server of the session's client; null until the first request names one. */
  owner: object | null;
}

export class SessionTracker {
  readonly #tickMs: number;
  readonly #sessions = new Map<SessionId, TrackedSession>();
  readonly #buckets = new Map<number, Set<TrackedSession>>();
  /** When the next sessions expire. */
  #nextMs: number;

  constructor(tickMs: number, nowMs: number) {
    this.#tickMs = tickMs;
    this.#nextMs = this.#roundUp(nowMs);
  }

  /** Works like ExpiryQueue.roundToNextInterval: the result is always later than `atMs`. */
  #roundUp(atMs: number): number {
    return (Math.floor(atMs / this.#tickMs) + 1) * this.#tickMs;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /** Starts tracking a new or restored session. If it is already tracked, only touches it and returns false. */
  track(id: SessionId, timeoutMs: number, nowMs: number): boolean {
    const known = this.#sessions.get(id);
    if (known === undefined) {
      const session: TrackedSession = { id, timeoutMs, expiresMs: 0, closing: false, owner: null };
      this.#sessions.set(id, session);
      this.#move(session, this.#roundUp(nowMs + timeoutMs));
      return true;
    }
    this.touch(id, timeoutMs, nowMs);
    return false;
  }

  /** Returns false when the session is unknown or closing. */
  touch(id: SessionId, timeoutMs: number, nowMs: number): boolean {
    const session = this.#sessions.get(id);
    if (session === undefined || session.closing) return false;
    session.timeoutMs = timeoutMs;
    const expiresMs = this.#roundUp(nowMs + timeoutMs);
    // A touch never moves the expiry earlier.
    if (expiresMs > session.expiresMs) this.#move(session, expiresMs);
    return true;
  }

  #move(session: TrackedSession, expiresMs: number): void {
    this.#buckets.get(session.expiresMs)?.delete(session);
    session.expiresMs = expiresMs;
    const bucket = this.#buckets.get(expiresMs);
    if (bucket === undefined) this.#buckets.set(expiresMs, new Set([session]));
    else bucket.add(session);
  }

  /** Returns the ms until the next sessions expire. */
  waitMs(nowMs: number): number {
    return Math.max(0, this.#nextMs - nowMs);
  }

  /** Returns expired sessions, each once, and marks them as closing. */
  pollExpired(nowMs: number): SessionId[] {
    const ids: SessionId[] = [];
    while (this.#nextMs <= nowMs) {
      const bucket = this.#buckets.get(this.#nextMs);
      this.#buckets.delete(this.#nextMs);
      for (const session of bucket ?? []) {
        session.closing = true;
        ids.push(session.id);
      }
      this.#nextMs += this.#tickMs;
    }
    return ids;
  }

  /** Returns `ok`, or why a request of this session through this owner is refused. A null owner is not compared. */
  check(id: SessionId, owner: object | null): number {
    const session = this.#sessions.get(id);
    if (session === undefined || session.closing) return errorCode.sessionExpired;
    if (owner === null) return errorCode.ok;
    if (session.owner === null) session.owner = owner;
    return session.owner === owner ? errorCode.ok : errorCode.sessionMoved;
  }

  /** Transfers a session after its client has moved to another server. */
  setOwner(id: SessionId, owner: object): boolean {
    const session = this.#sessions.get(id);
    if (session === undefined || session.closing) return false;
    session.owner = owner;
    return true;
  }

  setClosing(id: SessionId): void {
    const session = this.#sessions.get(id);
    if (session !== undefined) session.closing = true;
  }

  /** Removes a session once its closeSession transaction has been applied. */
  remove(id: SessionId): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.#sessions.delete(id);
    const bucket = this.#buckets.get(session.expiresMs);
    bucket?.delete(session);
    if (bucket?.size === 0) this.#buckets.delete(session.expiresMs);
  }

  /** Returns 0 for an unknown session. */
  getTimeoutMs(id: SessionId): number {
    return this.#sessions.get(id)?.timeoutMs ?? 0;
  }

  *listDeadlines(nowMs: number): Generator<{ readonly sessionId: SessionId; readonly inMs: number }> {
    for (const session of this.#sessions.values()) yield { sessionId: session.id, inMs: session.expiresMs - nowMs };
  }
}

/** Formats a session id as unsigned hexadecimal without the `0x` prefix, as in ZooKeeper's logs. */
export function formatSessionHex(id: SessionId): string {
  return BigInt.asUintN(64, id).toString(16);
}

const lowest56Bits = 0x00ff_ffff_ffff_ffffn;

/**
 * Returns the first id that a server uses: its own id in the top byte, then 40 bits of the time,
 * then zeros for counting.
 */
export function computeFirstSessionId(serverId: number, nowMs: number): SessionId {
  const time = BigInt.asUintN(64, BigInt(Math.floor(nowMs)) << 24n) >> 8n;
  const id = (time & lowest56Bits) | (BigInt(serverId & 0xff) << 56n);
  return BigInt.asIntN(64, id);
}

const passwordSalt = 0xb341_5c00n;
const multiplier = 0x5_deec_e66dn;
const mask48 = (1n << 48n) - 1n;

/** Derives the 16-byte session password from the id, so that every server can verify it. */
export function computeSessionPassword(id: SessionId): Buffer {
  let state = (BigInt.asUintN(64, id ^ passwordSalt) ^ multiplier) & mask48;
  const password = Buffer.alloc(16);
  for (let index = 0; index < 4; index++) {
    state = (state * multiplier + 0xbn) & mask48;
    password.writeUInt32LE(Number(BigInt.asUintN(32, state >> 16n)), index * 4);
  }
  return password;
}
