/**
 * A request on its way through a server. It comes from a client or from the server itself, which creates
 * and closes sessions.
 */
import { type Id, opCode, type SessionId } from "../../../platform/wire/zookeeper/index.ts";
import type { ApplyResult } from "../disk/database.ts";

export interface ServerRequest {
  readonly sessionId: SessionId;
  readonly cxid: number;
  /** A value of `opCode`. */
  readonly type: number;
  /**
   * The request record without its header, as the client has sent it (createSession: int timeout; closeSession: empty).
   * The request owns the bytes; they are no view of a socket's buffer.
   */
  readonly body: Buffer;
  /** The identities that the connection has proved; empty for the server's own requests. */
  readonly ids: readonly Id[];
  /**
   * The server of the session's client, compared by identity. `localOwner`: a client of this server.
   * A learner's own object: a request that the learner has forwarded.
   * Null means the server's own request (expiry), which is not checked.
   */
  readonly owner: object | null;
  /**
   * The connection that waits for the answer. Null means that nobody waits (expiry), or a connection at another server.
   */
  readonly client: RequestClient | null;
  /** `Runtime.clock.monotonicMs` at arrival, to measure the latency. */
  readonly receivedMs: number;
}

/** Owns every session whose client is connected to this server. */
export const localOwner: object = Object.freeze({ server: "this one" });

/** What the server keeps about the connection that has sent a request. Roles do not look into it. */
export interface RequestClient {
  readonly sessionId: SessionId;
  /** True means that the connection waits for no answer any more. */
  readonly closed: boolean;
}

/**
 * A request in its connection's queue, from its arrival to its answer. Roles see only the `ServerRequest` part of it.
 */
export interface PendingRequest extends ServerRequest {
  /** True means that the request waits for its turn. False means that it is a write, and waits for its result. */
  readonly isRead: boolean;
  result: ApplyResult | null;
  error: number | null;
}

/** Operations that need a transaction or the leader's answer. */
export const clientWrites: ReadonlySet<number> = new Set([
  opCode.create,
  opCode.create2,
  opCode.createContainer,
  opCode.createTtl,
  opCode.delete,
  opCode.setData,
  opCode.setAcl,
  opCode.check,
  opCode.multi,
  opCode.sync,
  opCode.reconfig,
  opCode.closeSession,
]);
