/**
 * Defines what differs between standalone, leader, follower and observer, and what a role may ask of its server.
 *
 * A `ZooKeeperServer` owns the client port, the connections, the watches and the `Database`. It answers reads itself.
 * Requests of one connection are answered in order: a read waits for an unfinished write before it, but other
 * connections do not. Everything that needs agreement goes to the current role:
 *   standalone  prepare → append → sync → commit                              (standalone.ts, 100 lines: read it first)
 *   leader      prepare → append + PROPOSAL → own sync + ACKs → COMMIT → commit (quorum/)
 *   learner     REQUEST to the leader; PROPOSAL → append → sync → ACK; COMMIT → commit (quorum/)
 * `Preparer` (preparer.ts) is the pure half of "prepare": it turns a request into a `Proposal`, and records pending
 * changes like PrepRequestProcessor. Standalone servers and leaders have one each.
 *
 * Without a role (LOOKING), no client is served: connections are closed at once, and four-letter words say so.
 */
import type { Proposal, SessionId } from "../../platform/wire/zookeeper/index.ts";
import type { ServerRequest } from "./requests/request.ts";

export type ServerMode = "standalone" | "leader" | "follower" | "observer" | "read-only";

export interface Role {
  readonly mode: ServerMode;
  /**
   * Takes a write, sync, createSession or closeSession of this server's clients. The role answers exactly once, in the
   * order of one session's requests. It calls `host.commit(proposal, request)`, also for refused requests, which are
   * proposals of type error. Or it calls `host.respond(request, error)`, for a sync or a refusal without a transaction.
   * A role that ends may never answer; `host` then closes the connections.
   */
  submit(request: ServerRequest): void;
  /** Extends a session after activity from its client. Returns false if the session is not open. */
  touch(sessionId: SessionId, timeoutMs: number): boolean;
  /** Returns an id for a new session. The session becomes global when its createSession request is submitted. */
  createSessionId(): SessionId;
  /** Checks whether a reconnecting client's session is still open, and if so transfers it to `owner`. */
  revalidate(sessionId: SessionId, timeoutMs: number, owner: object, done: (valid: boolean) => void): void;
  /**
   * The number of requests that wait for agreement, for `mntr`. Above globalOutstandingLimit the server stops reading.
   */
  readonly outstandingCount: number;
  /** The sessions that this role watches, with the time until each may expire (dump, mntr); none on learners. */
  listSessionDeadlines(): Iterable<{ readonly sessionId: SessionId; readonly inMs: number }>;
  /** The role's own lines for `srvr` and `mntr`, with ZooKeeper's keys (leader: followers, synced_followers …). */
  listMonitorValues(): Iterable<readonly [key: string, value: string | number]>;
  /** A leader's connections to observers. */
  readonly observers?: readonly ObserverConnection[];
  close(): void;
}

/** What the admin command `observers` shows of one observer; LearnerHandler.getLearnerHandlerInfo. */
export interface ObserverConnection {
  readonly remote: string;
  readonly sid: number;
  /** When the connection was established, in Unix ms. */
  readonly establishedMs: number;
  readonly synced: boolean;
  /** The packets that wait to be sent. */
  readonly queued: readonly Uint8Array[];
  counters: LearnerCounters;
}

/** A learner connection's counters since it was established or last reset. */
export class LearnerCounters {
  packetsReceived = 0;
  packetsSent = 0;
  requests = 0;
  /** The zxid of the newest acknowledgement or request; −1: none yet. */
  lastZxid = -1;
}

/** The server, as a role sees it. */
export interface RoleHost {
  /** Serves clients through this role from now on. */
  serve(role: Role): void;
  /** Closes every client connection, so that the clients look for another server. The database stays open. */
  stopServing(reason: string): void;
  /**
   * Applies a committed transaction to the database (in the order of zxids), sends watch events,
   * and then answers `request` if its client is here. A closeSession also closes that session's connection,
   * wherever the request came from.
   */
  commit(proposal: Proposal, request: ServerRequest | null): void;
  /** Answers a request that needs no transaction (sync), or refuses one with an `errorCode`. */
  respond(request: ServerRequest, error: number): void;
  /** A session has expired, and is being closed. */
  onSessionExpired(sessionId: SessionId, timeoutMs: number): void;
  /** Handles a disk failure or a broken invariant: logs the error, closes everything, and exits the process. */
  fail(error: unknown): void;
}
