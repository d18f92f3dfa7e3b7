/**
 * Serves the leader's own clients and the requests that learners forward.
 * It prepares transactions, gives them to the broadcast, and watches the sessions of the whole ensemble.
 */

import { errorCode, opCode, type Proposal, type SessionId, type Zxid } from "../../../platform/wire/zookeeper/index.ts";
import type { TouchedSession } from "../../../platform/wire/zookeeper/quorum/index.ts";
import type { Runtime, Timer } from "../../../runtime/index.ts";
import type { ZooConfig } from "../config/config.ts";
import type { Database } from "../disk/database.ts";
import { reapNodes } from "../requests/node-reaper.ts";
import { Preparer } from "../requests/preparer.ts";
import type { ServerRequest } from "../requests/request.ts";
import { SessionTracker } from "../requests/session-tracker.ts";
import type { ObserverConnection, Role, RoleHost } from "../role.ts";
import { createInternalRequest } from "../standalone.ts";
import type { Leader } from "./leader.ts";
import { getEpochStartZxid, isLastOfEpoch } from "./zxid.ts";

export interface LeaderRoleOptions {
  readonly runtime: Runtime;
  readonly database: Database;
  readonly host: RoleHost;
  readonly leader: Leader;
  readonly epoch: number;
  readonly config: ZooConfig;
  readonly nextSessionId: () => SessionId;
}

export class LeaderRole implements Role {
  readonly mode = "leader";
  readonly #options: LeaderRoleOptions;
  readonly #sessions: SessionTracker;
  readonly #preparer: Preparer;
  readonly #reaper: Timer;
  #lastZxid: Zxid;

  /** Restarts the timeout of every open session, because a new leader has not yet heard from any client. */
  constructor(options: LeaderRoleOptions) {
    this.#options = options;
    const nowMs = options.runtime.clock.monotonicMs();
    this.#sessions = new SessionTracker(options.config.tickTimeMs, nowMs);
    for (const [id, timeoutMs] of options.database.sessions) this.#sessions.track(id, timeoutMs, nowMs);
    this.#preparer = new Preparer(options.database.tree, this.#sessions, options.config);
    const reaper = { checkMs: options.config.containerCheckMs, perMinute: options.config.containersPerMinute };
    this.#reaper = reapNodes(options.runtime, options.database.tree, reaper, (request) => this.submit(request));
    this.#lastZxid = getEpochStartZxid(options.epoch);
  }

  get outstandingCount(): number {
    return this.#options.leader.broadcast.proposals.outstanding.length;
  }

  submit(request: ServerRequest): void {
    const { host } = this.#options;
    if (request.type === opCode.sync) this.#sync(request, (error) => host.respond(request, error));
    else this.#propose(request, request);
  }

  /** Handles a request that a learner has forwarded. `answered` is called only for a sync, which has no transaction. */
  submitForwarded(request: ServerRequest, answered: () => void): void {
    if (request.type === opCode.sync) this.#sync(request, answered);
    else this.#propose(request, null);
  }

  touch(sessionId: SessionId, timeoutMs: number): boolean {
    return this.#sessions.touch(sessionId, timeoutMs, this.#nowMs());
  }

  touchAll(sessions: readonly TouchedSession[]): void {
    const nowMs = this.#nowMs();
    for (const { sessionId, timeoutMs } of sessions) this.#sessions.touch(sessionId, timeoutMs, nowMs);
  }

  createSessionId(): SessionId {
    return this.#options.nextSessionId();
  }

  revalidate(sessionId: SessionId, timeoutMs: number, owner: object, done: (valid: boolean) => void): void {
    done(this.revalidateFor(owner, { sessionId, timeoutMs }));
  }

  revalidateFor(owner: object, session: TouchedSession): boolean {
    if (!this.#sessions.touch(session.sessionId, session.timeoutMs, this.#nowMs())) return false;
    return this.#sessions.setOwner(session.sessionId, owner);
  }

  onCommit(proposal: Proposal): void {
    const { zxid, type, clientId } = proposal.header;
    this.#preparer.onApplied(zxid);
    if (type === opCode.closeSession) this.#sessions.remove(clientId);
  }

  /** Proposes to close expired sessions. */
  expireSessions(): void {
    const nowMs = this.#nowMs();
    for (const sessionId of this.#sessions.pollExpired(nowMs)) {
      this.#options.host.onSessionExpired(sessionId, this.#sessions.getTimeoutMs(sessionId));
      this.#propose(createInternalRequest(sessionId, opCode.closeSession, Buffer.alloc(0), nowMs), null);
    }
  }

  listSessionDeadlines(): Iterable<{ readonly sessionId: SessionId; readonly inMs: number }> {
    return this.#sessions.listDeadlines(this.#nowMs());
  }

  listMonitorValues(): Iterable<readonly [key: string, value: string | number]> {
    return this.#options.leader.listMonitorValues();
  }

  get observers(): readonly ObserverConnection[] {
    return this.#options.leader.observers;
  }

  close(): void {
    this.#reaper.cancel();
    this.#options.leader.giveUp("Shutting down");
  }

  #propose(request: ServerRequest, answerTo: ServerRequest | null): void {
    const { leader, runtime } = this.#options;
    if (isLastOfEpoch(this.#lastZxid)) {
      leader.giveUp("zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start");
      return;
    }
    if (request.type === opCode.createSession) this.#begin(request);
    this.#lastZxid++;
    leader.broadcast.propose(this.#preparer.prepare(request, this.#lastZxid, runtime.clock.nowMs()), answerTo);
  }

  /** Tracks a new session as soon as it is proposed, because its first requests may arrive before the commit. */
  #begin(request: ServerRequest): void {
    if (request.body.length < 4) return;
    this.#sessions.track(request.sessionId, request.body.readInt32BE(0), this.#nowMs());
    if (request.owner !== null) this.#sessions.setOwner(request.sessionId, request.owner);
  }

  /** Responds to a sync once all earlier proposals are committed and their commits have been sent. */
  #sync(request: ServerRequest, answer: (error: number) => void): void {
    const code = this.#sessions.check(request.sessionId, request.owner);
    if (code !== errorCode.ok) answer(code);
    else this.#options.leader.broadcast.proposals.afterOutstanding(() => answer(errorCode.ok));
  }

  #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }
}
