/**
 * The interface of the ZooKeeper client for daemons, tools and tests, whichever library speaks the protocol.
 *
 * It promises three things beyond the protocol. A request of a dead session is never carried out by another session
 * (use `ZooKeeperSession`). Watches that are set through the client outlive the session: they are set again in the next
 * one, which also reports changes made meanwhile. No wait is endless: every request ends with a result or one error.
 */

import type { ErrorCode } from "../../platform/base/index.ts";
import type {
  Acl,
  Id,
  MultiReadOperation,
  MultiResult,
  Stat,
  WatcherType,
} from "../../platform/wire/zookeeper/index.ts";
import type { AuthInfo } from "./session-adapter.ts";

export type CreateMode =
  | "persistent"
  | "ephemeral"
  | "persistentSequential"
  | "ephemeralSequential"
  | "container"
  | "persistentWithTtl"
  | "persistentSequentialWithTtl";

export interface CreateOptions extends CallOptions {
  /** The kind of node. Default: `persistent`. */
  readonly mode?: CreateMode;
  /** The node's ACL. Default: the client's ACL. */
  readonly acl?: readonly Acl[];
  /**
   * Only for the two TTL modes: a node without children may be deleted this many milliseconds after its last change.
   */
  readonly ttlMs?: number;
}

export interface CallOptions {
  /** Aborting rejects the call with SL-ZK-ABORTED. A write that was already sent may still take effect. */
  readonly signal?: AbortSignal;
}

export interface ReadOptions extends CallOptions {
  /**
   * Called once, at the next change. Setting the same function again for the same node and kind of read has no effect.
   */
  readonly watch?: WatchHandler;
}

/**
 * A watch event, with ZooKeeper's type names. `None` means that anything may have changed, so read again. Persistent
 * watches get it after each reconnection, and all watches get it when the servers have lost their data.
 */
export interface WatchEvent {
  readonly type: "NodeCreated" | "NodeDeleted" | "NodeDataChanged" | "NodeChildrenChanged" | "None";
  readonly path: string;
}

export type WatchType = Exclude<WatcherType, "any">;

/**
 * Handles a watch event, and must not throw. It runs before any reply that could show the change, and after every
 * earlier reply.
 */
export type WatchHandler = (event: WatchEvent) => void;

export interface NodeData {
  /** Null when the node was created without data. */
  readonly data: Buffer | null;
  readonly stat: Stat;
}

export interface NodeChildren {
  /** The children's names, in no particular order. */
  readonly children: readonly string[];
  readonly stat: Stat;
}

/** A part of `multi`. The default version is −1, which means any. */
export type MultiPart =
  | {
      readonly op: "create";
      readonly path: string;
      readonly data?: Uint8Array | null;
      readonly options?: Omit<CreateOptions, "signal">;
    }
  | { readonly op: "setData"; readonly path: string; readonly data: Uint8Array | null; readonly version?: number }
  | { readonly op: "delete" | "check"; readonly path: string; readonly version?: number };

/** The result of a `multi`, which applies either all of its operations or none. */
export type MultiOutcome =
  | { readonly done: true; readonly results: readonly MultiResult[] }
  /** Nothing was applied. `failed` is the index of the operation that failed. */
  | { readonly done: false; readonly failed: number; readonly error: ErrorCode };

/** The operations on znodes. Calls that can return `null` or `false` do so for a missing node instead of throwing. */
export interface ZooKeeperOperations {
  /**
   * Creates a node and returns its path, including the sequence number if it is sequential. Throws SL-ZK-NODE-EXISTS,
   * and SL-ZK-NO-NODE when the parent is missing.
   */
  create(path: string, data?: Uint8Array | null, options?: CreateOptions): Promise<string>;
  /** Like `create`, but also returns the new node's stat (ZooKeeper ≥ 3.5). */
  createWithStat(
    path: string,
    data?: Uint8Array | null,
    options?: CreateOptions,
  ): Promise<{ readonly path: string; readonly stat: Stat }>;
  /** Returns false when there was no such node. Throws SL-ZK-NOT-EMPTY and SL-ZK-BAD-VERSION. */
  delete(path: string, version?: number, options?: CallOptions): Promise<boolean>;
  /** Returns the node's stat, or null if it is missing. A watch on a missing node fires when it is created. */
  exists(path: string, options?: ReadOptions): Promise<Stat | null>;
  /** Returns the node's data. For a missing node, returns null and sets no watch. */
  getData(path: string, options?: ReadOptions): Promise<NodeData | null>;
  /** Throws SL-ZK-NO-NODE and SL-ZK-BAD-VERSION. */
  setData(path: string, data: Uint8Array | null, version?: number, options?: CallOptions): Promise<Stat>;
  /** Returns the node's children. For a missing node, returns null and sets no watch. */
  getChildren(path: string, options?: ReadOptions): Promise<NodeChildren | null>;
  getAcl(path: string, options?: CallOptions): Promise<{ readonly acl: readonly Acl[]; readonly stat: Stat } | null>;
  setAcl(path: string, acl: readonly Acl[], version?: number, options?: CallOptions): Promise<Stat>;
  /** After this, reads of this client see every write that was committed before the call. */
  sync(path: string, options?: CallOptions): Promise<void>;
  multi(parts: readonly MultiPart[], options?: CallOptions): Promise<MultiOutcome>;
  multiRead(parts: readonly MultiReadOperation[], options?: CallOptions): Promise<readonly MultiResult[]>;
  /** Sets a persistent watch (ZooKeeper ≥ 3.6). The returned function removes it. */
  addWatch(
    path: string,
    mode: "persistent" | "persistentRecursive",
    handler: WatchHandler,
    options?: CallOptions,
  ): Promise<() => Promise<void>>;
  /**
   * Removes this client's watches on the node, by default of any type. Returns the removed types. Throws
   * SL-ZK-NO-WATCHER.
   */
  removeWatches(path: string, options?: CallOptions & { readonly type?: WatcherType }): Promise<readonly WatchType[]>;
  whoAmI(options?: CallOptions): Promise<readonly Id[]>;
  /** Returns the ephemeral nodes of the current session below `prefix`. */
  getEphemerals(prefix: string, options?: CallOptions): Promise<readonly string[]>;
  /** Counts all descendants. Returns null if there is no such node. */
  getAllChildrenNumber(path: string, options?: CallOptions): Promise<number | null>;
}

/** A session works as a fencing token: its requests fail with SL-ZK-SESSION-EXPIRED once it has ended. */
export interface ZooKeeperSession extends ZooKeeperOperations {
  readonly id: bigint;
  readonly timeoutMs: number;
  /** Aborted when the session has ended, either as reported by the servers or after a full timeout without contact. */
  readonly ended: AbortSignal;
  /**
   * Returns how many more ms the session is guaranteed to live, judging by the servers' responses, or 0 if unknown. A
   * follower that has lost its leader keeps responding for up to syncLimit ticks, so a write that must never happen
   * twice also needs a `check` in its multi.
   */
  assuredMs(): number;
}

/**
 * The connection's state, named as in Curator. `suspended`: disconnected, but the session may be alive. `lost`: the
 * session has ended, and another one is being opened. `failed`: the credentials were refused, and the client has ended.
 */
export type ConnectionState = "connected" | "suspended" | "reconnected" | "lost" | "failed" | "closed";

/** A client that sends requests on its current session. After an expiry, unsent requests wait for the next session. */
export interface ZooKeeperClient extends ZooKeeperOperations, AsyncDisposable {
  /**
   * Returns the session once it is connected. Throws SL-ZK-ABORTED, SL-ZK-CLOSED, SL-ZK-AUTH-FAILED,
   * and SL-ZK-UNREACHABLE after `connectionTimeoutMs`.
   */
  session(options?: CallOptions): Promise<ZooKeeperSession>;
  /** Subscribes to connection state changes, and returns a function that unsubscribes. */
  onState(listener: (state: ConnectionState) => void): () => void;
  /** Authenticates this session and all later ones. */
  addAuth(scheme: string, auth: Uint8Array | string): void;
  /** Closes the session, which deletes its ephemeral nodes at once. Idempotent. */
  close(): Promise<void>;
}

export interface ZooKeeperClientOptions {
  /**
   * The servers as `host:port,host:port…`. With `/app` at the end, `/app` is the client's root,
   * as with every ZooKeeper client.
   */
  readonly servers: string;
  /** The requested session timeout, which the servers clamp to between 2 and 20 ticks. Default: 20,000. */
  readonly sessionTimeoutMs?: number;
  readonly auth?: readonly AuthInfo[];
  /** The ACL of new nodes that have none of their own. Default: world:anyone with all permissions. */
  readonly acl?: readonly Acl[];
  /** How long a request waits for a connection before it fails with SL-ZK-UNREACHABLE. Default: the session timeout. */
  readonly connectionTimeoutMs?: number;
  /**
   * Whether the first few connection attempts time out after only 700 ms, so that dead servers are skipped quickly. Use
   * it for commands with a short deadline. Default: false.
   */
  readonly skipsSlowServers?: boolean;
  /** The maximum number of queued requests. Further requests fail with SL-ZK-QUEUE-FULL. Default: 10,000. */
  readonly queueMax?: number;
}
