/**
 * The role of a standalone server: prepare → append → one fsync for everything that has collected → commit.
 * Source: ZooKeeperServer's chain Prep → Sync → Final of 3.8.
 */

import { JuteReader, opCode, type Proposal, type SessionId } from "../../platform/wire/zookeeper/index.ts";
import { type Runtime, Scope } from "../../runtime/index.ts";
import type { Database } from "./disk/database.ts";
import { type ReaperOptions, reapNodes } from "./requests/node-reaper.ts";
import type { Preparer } from "./requests/preparer.ts";
import type { ServerRequest } from "./requests/request.ts";
import { computeFirstSessionId, type SessionTracker } from "./requests/session-tracker.ts";
import type { Role, RoleHost } from "./role.ts";

/** The top byte of a standalone server's session ids, as in ZooKeeper. */
const standaloneServerId = 1;

export interface StandaloneParts {
  readonly host: RoleHost;
  readonly database: Database;
  readonly sessions: SessionTracker;
  readonly preparer: Preparer;
  readonly reaper: ReaperOptions;
}

interface PendingWrite {
  /** The proposal, or null for a sync request, which is queued only to stay in order with the writes. */
  readonly proposal: Proposal | null;
  readonly request: ServerRequest;
}

export class StandaloneRole implements Role {
  readonly mode = "standalone";
  readonly #runtime: Runtime;
  readonly #parts: StandaloneParts;
  readonly #scope: Scope;
  #waiting: PendingWrite[] = [];
  #flushing = false;
  #zxid: number;
  #nextSessionId: SessionId;
  outstandingCount = 0;

  constructor(runtime: Runtime, parts: StandaloneParts) {
    this.#runtime = runtime;
    this.#parts = parts;
    this.#scope = new Scope(runtime);
    this.#scope.ended.catch((error: unknown) => parts.host.fail(error));
    this.#zxid = parts.database.lastLoggedZxid;
    this.#nextSessionId = computeFirstSessionId(standaloneServerId, runtime.clock.nowMs());
    const nowMs = runtime.clock.monotonicMs();
    for (const [id, timeoutMs] of parts.database.sessions) parts.sessions.track(id, timeoutMs, nowMs);
    const reaper = reapNodes(runtime, parts.database.tree, parts.reaper, (request) => this.submit(request));
    this.#scope.defer(() => reaper.cancel());
    this.#armExpiry();
  }

  submit(request: ServerRequest): void {
    if (this.#scope.signal.aborted) return;
    const { sessions, preparer, database } = this.#parts;
    this.outstandingCount++;
    if (request.type === opCode.sync) {
      this.#waiting.push({ proposal: null, request });
    } else {
      if (request.type === opCode.createSession) {
        const timeoutMs = new JuteReader(request.body).int();
        sessions.track(request.sessionId, timeoutMs, this.#runtime.clock.monotonicMs());
      }
      const proposal = preparer.prepare(request, ++this.#zxid, this.#runtime.clock.nowMs());
      database.append(proposal);
      this.#waiting.push({ proposal, request });
    }
    if (this.#flushing) return;
    this.#flushing = true;
    // Requests that other connections have already sent share the same fsync.
    this.#runtime.timers.soon(() => void this.#flush());
  }

  touch(sessionId: SessionId, timeoutMs: number): boolean {
    return this.#parts.sessions.touch(sessionId, timeoutMs, this.#runtime.clock.monotonicMs());
  }

  createSessionId(): SessionId {
    const id = this.#nextSessionId;
    this.#nextSessionId = BigInt.asIntN(64, id + 1n);
    return id;
  }

  revalidate(sessionId: SessionId, timeoutMs: number, owner: object, done: (valid: boolean) => void): void {
    const alive = this.touch(sessionId, timeoutMs);
    if (alive) this.#parts.sessions.setOwner(sessionId, owner);
    done(alive);
  }

  listSessionDeadlines(): Iterable<{ readonly sessionId: SessionId; readonly inMs: number }> {
    return this.#parts.sessions.listDeadlines(this.#runtime.clock.monotonicMs());
  }

  listMonitorValues(): Iterable<readonly [key: string, value: string | number]> {
    return [];
  }

  close(): void {
    void this.#scope.close();
  }

  /** Syncs and commits batches until none is pending. Never rejects; a disk error stops the server. */
  async #flush(): Promise<void> {
    try {
      while (this.#waiting.length > 0 && !this.#scope.signal.aborted) {
        const batch = this.#waiting;
        this.#waiting = [];
        await this.#parts.database.sync();
        for (const each of batch) this.#finish(each);
      }
    } catch (error) {
      this.#parts.host.fail(error);
    }
    this.#flushing = false;
  }

  #finish({ proposal, request }: PendingWrite): void {
    if (this.#scope.signal.aborted) return;
    const { host, preparer, sessions } = this.#parts;
    this.outstandingCount--;
    if (proposal === null) {
      host.respond(request, sessions.check(request.sessionId, request.owner));
      return;
    }
    host.commit(proposal, request);
    preparer.onApplied(proposal.header.zxid);
    if (proposal.header.type === opCode.closeSession) sessions.remove(request.sessionId);
  }

  #armExpiry(): void {
    const waitMs = this.#parts.sessions.waitMs(this.#runtime.clock.monotonicMs());
    this.#scope.after(waitMs, () => {
      for (const sessionId of this.#parts.sessions.pollExpired(this.#runtime.clock.monotonicMs()))
        this.#expire(sessionId);
      this.#armExpiry();
    });
  }

  #expire(sessionId: SessionId): void {
    this.#parts.host.onSessionExpired(sessionId, this.#parts.sessions.getTimeoutMs(sessionId));
    this.submit(
      createInternalRequest(sessionId, opCode.closeSession, Buffer.alloc(0), this.#runtime.clock.monotonicMs()),
    );
  }
}

/** Creates a request from the server itself. `sessionId` is 0 if it concerns no session. */
export function createInternalRequest(sessionId: SessionId, type: number, body: Buffer, nowMs: number): ServerRequest {
  return { sessionId, cxid: 0, type, body, ids: [], owner: null, client: null, receivedMs: nowMs };
}
