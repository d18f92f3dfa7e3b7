/**
 * A request on its way through a server. It comes from a client or from the server itself, which creates
 * and closes sessions.
 */
import { type Id, opCode, type SessionId } from "../../../platform/wire/zookeeper/index.ts";
import type { ApplyResult } from "../tree/data-tree.ts";

export interface ServerRequest {
  readonly sessionId: SessionId;
  readonly cxid: number;
  /** A value of `opCode`. */
  readonly type: number;
  /**
   * The request record without its header, as the client has sent it (createSession: int timeout; closeSession: empty).
   * The request owns the bytes; they are not a view of a socket's buffer.
   */
  readonly body: Buffer;
  /** The identities that the connection has proved; empty for the server's own requests. */
  readonly ids: readonly Id[];
  /**
   * Identifies the server that the client is connected to: `localOwner`, or a learner's object for a forwarded request.
   * Null marks an internal request, such as an expiry, whose owner is not checked.
   */
  readonly owner: object | null;
  /**
   * The connection that awaits the response. Null for internal requests, such as expiry, and for forwarded requests.
   */
  readonly client: RequestClient | null;
  /** `Runtime.clock.monotonicMs` at arrival, to measure the latency. */
  readonly receivedMs: number;
}

/** Owns every session whose client is connected to this server. */
export const localOwner: object = Object.freeze({ server: "this one" });

/** The connection that sent a request. It is opaque to roles. */
export interface RequestClient {
  readonly sessionId: SessionId;
  /** True if the connection has closed, so that no response is needed. */
  readonly closed: boolean;
}

/**
 * A request in its connection's queue, from its arrival to its response. Roles see only the `ServerRequest` part of it.
 */
export interface PendingRequest extends ServerRequest {
  /** True for a read, which waits only for earlier requests. A write waits for its transaction's result. */
  readonly isRead: boolean;
  result: ApplyResult | null;
  error: number | null;
}

/** Operations that need a transaction or the leader's response. */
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
