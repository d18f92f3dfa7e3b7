/**
 * The interface between the client and a library that speaks ZooKeeper: one session that reconnects until it
 * is closed or has expired. There are two implementations: storm-lab's own (own-session.ts) and the package
 * node-zookeeper-client (package-session.ts). Fencing, new sessions, queues and promises are built on top of it.
 */

import type {
  ClientReplies,
  ClientRequest,
  SessionId,
  WatcherEvent,
  WatchPaths,
} from "../../platform/wire/zookeeper/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { Host } from "./connect-string.ts";
import type { SessionLifetime } from "./session-lifetime.ts";

export interface SessionAdapter {
  readonly name: string;
  /**
   * The supported protocol. `3.8` has all requests; `3.4` has create, delete, exists, data, ACLs, children, sync and
   * multi.
   */
  readonly protocol: "3.4" | "3.8";
  /** Opens a session. Never throws for an unreachable server, and never calls the listener synchronously. */
  open(runtime: Runtime, options: SessionOptions, listener: SessionListener): ProtocolSession;
}

export interface SessionOptions {
  /** See `ZooKeeperClientOptions`. Default: false. */
  readonly skipsSlowServers?: boolean;
  readonly hosts: readonly Host[];
  /** The requested timeout. The servers limit it to 2 to 20 ticks. */
  readonly timeoutMs: number;
  readonly auth: readonly AuthInfo[];
  /** Returns the watches to set on a new connection, and the zxid after which changes matter. */
  getWatches(): { readonly paths: WatchPaths; readonly sinceZxid: number };
}

export interface AuthInfo {
  readonly scheme: string;
  readonly auth: Uint8Array;
}

export interface SessionListener {
  onConnect(info: SessionInfo): void;
  /** Called for each response. See `SessionLifetime` for the times that it provides. */
  onConfirm(lifetime: SessionLifetime, zxid: number): void;
  /** Called after a disconnect, once all pending requests have failed with `connectionLoss`. */
  onDisconnect(reason: string): void;
  /** Called when a connection attempt fails. `reason` is used in error messages. */
  onUnreachable(reason: string): void;
  /** The final callback: the session has expired, or the credentials were rejected. */
  onEnd(why: "expired" | "authFailed"): void;
  onEvent(event: WatcherEvent): void;
}

export interface SessionInfo {
  readonly sessionId: SessionId;
  /** The negotiated timeout. */
  readonly timeoutMs: number;
  readonly server: string;
}

export type Outcome<R extends ClientRequest> =
  | { readonly error: 0; readonly reply: ClientReplies[R["op"]] }
  /** An `errorCode`. */
  | { readonly error: number; readonly reply: null };

export interface ProtocolSession {
  /** Returns whether requests can be sent now. */
  isReady(): boolean;
  /** Call it only while connected. `done` runs exactly once, in the order of the requests, before any later event. */
  send<R extends ClientRequest>(request: R, done: (outcome: Outcome<R>) => void): void;
  addAuth(auth: AuthInfo): void;
  /** Closes the session on the servers if one can be reached, within `deadlineMs`. The listener gets no more calls. */
  close(deadlineMs: number): Promise<void>;
}
