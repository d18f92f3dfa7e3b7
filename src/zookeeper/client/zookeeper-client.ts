/**
 * The session loop. It opens a session, queues requests while it is disconnected, ends it when it must have expired,
 * opens the next one, and sets the watches in it. It works with any `SessionAdapter`.
 */

import { type ClientRequest, errorCode, type WatcherEvent } from "../../platform/wire/zookeeper/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { parseChroot, withChroot } from "./chroot.ts";
import type {
  CallOptions,
  ConnectionState,
  WatchEvent,
  WatchHandler,
  ZooKeeperClient,
  ZooKeeperClientOptions,
  ZooKeeperOperations,
  ZooKeeperSession,
} from "./client.ts";
import {
  zkAbortedError,
  zkAuthFailedError,
  zkClosedError,
  zkConnectionLossError,
  zkQueueFullError,
  zkSessionExpiredError,
  zkTooLargeError,
  zkUnreachableError,
} from "./client-errors.ts";
import { type Host, parseConnectString } from "./connect-string.ts";
import { Delivery } from "./delivery.ts";
import { LiveSession } from "./live-session.ts";
import { newerRequestError } from "./newer-requests.ts";
import { type Call, createOperations } from "./operations.ts";
import { ownSessionAdapter } from "./own-session.ts";
import { type QueuedRequest, RequestQueue } from "./request-queue.ts";
import { countRequestBytes, isRead, requestBytesMax } from "./request-rules.ts";
import type { AuthInfo, Outcome, SessionAdapter } from "./session-adapter.ts";
import type { SessionLifetime } from "./session-lifetime.ts";
import { WatchTable } from "./watch-table.ts";

/** Opens a client. Unreachable servers fail only the later requests. Throws SL-ZK-CONNECT-STRING. */
export function openZooKeeper(
  runtime: Runtime,
  options: ZooKeeperClientOptions,
  adapter: SessionAdapter = ownSessionAdapter,
): ZooKeeperClient {
  const client = new SessionLoop(runtime, options, adapter);
  return {
    ...client.createOperations(null),
    session: (callOptions = {}) => client.session(callOptions),
    onState: (listener) => client.onState(listener),
    addAuth: (scheme, auth) => client.addAuth(scheme, auth),
    close: () => client.close(),
    [Symbol.asyncDispose]: () => client.close(),
  };
}

const sessionTimeoutMsDefault = 20_000;
const queueMaxDefault = 10_000;
/** The maximum number of requests in flight, which matches the server's own limit. */
const outstandingMax = 1000;
/** The timeout for closing a client gracefully. */
const closeDeadlineMaxMs = 3000;
/** How long the client looks for a server to close an abandoned session, before it opens a new one anyway. */
const abandonedDeadlineMs = 600_000;

class SessionLoop {
  readonly #runtime: Runtime;
  readonly #options: ZooKeeperClientOptions;
  readonly #adapter: SessionAdapter;
  readonly #hosts: readonly Host[];
  readonly #connectionTimeoutMs: number;
  readonly #queue: RequestQueue;
  readonly #delivery: Delivery;
  readonly #table = new WatchTable();
  readonly #auth: AuthInfo[];
  readonly #listeners = new Set<(state: ConnectionState) => void>();
  readonly #sessionWaiters = new Set<() => void>();
  #session: LiveSession | null = null;
  #outstanding = 0;
  #returned: QueuedRequest[] = [];
  #lastZxid = 0;
  #lastFailure = "the first server has not answered yet";
  #ended: { readonly error: () => Error } | null = null;
  #closing: Promise<void> | null = null;

  constructor(runtime: Runtime, options: ZooKeeperClientOptions, adapter: SessionAdapter) {
    this.#runtime = runtime;
    this.#options = options;
    const root = parseChroot(options.servers);
    this.#adapter = root === null ? adapter : withChroot(root, adapter);
    this.#hosts = parseConnectString(options.servers);
    this.#auth = [...(options.auth ?? [])];
    this.#connectionTimeoutMs = options.connectionTimeoutMs ?? options.sessionTimeoutMs ?? sessionTimeoutMsDefault;
    this.#queue = new RequestQueue(runtime, options.queueMax ?? queueMaxDefault, (pending) =>
      settle(pending, this.#unreachableError()),
    );
    this.#delivery = new Delivery(runtime.timers);
    this.#open();
  }

  createOperations(owner: LiveSession | null): ZooKeeperOperations {
    const call: Call = (request, options, received) => this.#call(request, options, owner, received);
    return createOperations(call, this.#table, owner, this.#options.acl);
  }

  async session(options: CallOptions): Promise<ZooKeeperSession> {
    const deadlineMs = this.#runtime.clock.monotonicMs() + this.#connectionTimeoutMs;
    for (;;) {
      if (this.#ended !== null) throw this.#ended.error();
      if (options.signal?.aborted === true) throw abortedError("waiting for a session");
      if (this.#session?.connected === true) return this.#session.handle;
      const leftMs = deadlineMs - this.#runtime.clock.monotonicMs();
      if (leftMs <= 0) throw this.#unreachableError();
      await this.#waitForStateChange(leftMs, options.signal);
    }
  }

  onState(listener: (state: ConnectionState) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  addAuth(scheme: string, auth: Uint8Array | string): void {
    const info = { scheme, auth: typeof auth === "string" ? Buffer.from(auth) : auth };
    this.#auth.push(info);
    this.#session?.protocol?.addAuth(info);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    const session = this.#session;
    if (
      !this.#end("closed", () =>
        zkClosedError({
          what: { en: "the ZooKeeper client is closed", zh: "ZooKeeper 客户端已关闭" },
        }),
      )
    )
      return;
    session?.end();
    await session?.protocol?.close(this.#closeDeadlineMs());
  }

  /** Returns false when the client had ended already. */
  #end(state: "closed" | "failed", error: () => Error): boolean {
    if (this.#ended !== null) return false;
    this.#ended = { error };
    for (const pending of this.#queue.take(() => true)) settle(pending, error());
    this.#queue.close();
    this.#announce(state);
    return true;
  }

  #open(): void {
    if (this.#ended !== null) return;
    const session: LiveSession = new LiveSession(this.#runtime, (expired) => this.#expireSession(expired, false), {
      createOperations: (owner) => this.createOperations(owner),
    });
    this.#session = session;
    const options = {
      hosts: this.#hosts,
      timeoutMs: this.#options.sessionTimeoutMs ?? sessionTimeoutMsDefault,
      skipsSlowServers: this.#options.skipsSlowServers === true,
      auth: this.#auth,
      getWatches: () => ({ paths: this.#table.paths(), sinceZxid: this.#lastZxid }),
    };
    session.protocol = this.#adapter.open(this.#runtime, options, {
      onConnect: (info) => {
        const again = session.connect(info);
        this.#announce(again ? "reconnected" : "connected");
        this.#notifyPersistentWatches();
        this.#pump();
      },
      onConfirm: (lifetime, zxid) => this.#onConfirm(session, lifetime, zxid),
      onDisconnect: (reason) => {
        this.#lastFailure = reason;
        this.#queue.requeue(this.#returned.splice(0));
        session.disconnect();
        if (this.#session === session) this.#announce("suspended");
      },
      onUnreachable: (reason) => {
        this.#lastFailure = reason;
      },
      onEnd: (why) => {
        this.#queue.requeue(this.#returned.splice(0));
        if (why === "expired") this.#expireSession(session, true);
        else this.#onAuthFailed(session);
      },
      onEvent: (event) => this.#onEvent(event),
    });
  }

  #onConfirm(session: LiveSession, lifetime: SessionLifetime, zxid: number): void {
    session.confirm(lifetime);
    if (zxid <= 0) return;
    // A new session's server has every committed transaction, so a lower zxid means that the data was deleted.
    if (!session.zxidSeen && zxid < this.#lastZxid) this.#onHistoryLost(zxid);
    session.zxidSeen = true;
    this.#lastZxid = Math.max(this.#lastZxid, zxid);
  }

  #onHistoryLost(zxid: number): void {
    this.#runtime.log.warn("The ZooKeeper servers have less data than before: some of it was removed", {
      seen: this.#lastZxid,
      now: zxid,
    });
    this.#lastZxid = zxid;
    for (const { event, handlers } of this.#table.takeAll()) this.#deliver(event, handlers);
  }

  /** Expires the session. `known` is true if the servers reported it, and false if it timed out locally. */
  #expireSession(session: LiveSession, known: boolean): void {
    if (this.#session !== session || this.#ended !== null) return;
    const began = session.id !== 0n;
    session.end();
    this.#table.removeOwned(session);
    for (const pending of this.#queue.take(({ owner }) => owner === session))
      settle(pending, expiredError(pending.request));
    if (began) this.#announce("lost");
    if (known) {
      this.#open();
      return;
    }
    // Close the old session first, so that its ephemeral nodes do not linger. This costs no time, because a new session
    // also needs a reachable server.
    void session.protocol?.close(abandonedDeadlineMs).then(() => this.#open());
  }

  #onAuthFailed(session: LiveSession): void {
    session.end();
    const schemes = this.#auth.map(({ scheme }) => scheme).join(", ");
    this.#end("failed", () =>
      zkAuthFailedError({
        what: {
          en: `ZooKeeper rejected the credentials (${schemes})`,
          zh: `ZooKeeper 拒绝了凭据（${schemes}）`,
        },
      }),
    );
  }

  #call<R extends ClientRequest>(
    request: R,
    options: CallOptions,
    owner: LiveSession | null,
    received?: (outcome: Outcome<R>) => void,
  ): Promise<Outcome<R>> {
    return new Promise((resolve, reject) => {
      const pending: QueuedRequest = {
        request,
        owner,
        deadlineMs: this.#runtime.clock.monotonicMs() + this.#connectionTimeoutMs,
        received: received as QueuedRequest["received"],
        resolve: resolve as QueuedRequest["resolve"],
        reject,
        settled: false,
        forget: null,
      };
      const refused = this.#findRejection(pending, options);
      if (refused !== null) {
        reject(refused);
        return;
      }
      if (options.signal !== undefined) listenForAbort(pending, options.signal);
      if (!this.#queue.push(pending)) {
        settle(
          pending,
          zkQueueFullError({
            what: {
              en: `${this.#queue.size} ZooKeeper requests are already queued`,
              zh: `已经有 ${this.#queue.size} 个 ZooKeeper 请求在等待`,
            },
          }),
        );
      } else this.#pump();
    });
  }

  #findRejection({ request, owner }: QueuedRequest, options: CallOptions): Error | null {
    if (this.#ended !== null) return this.#ended.error();
    if (owner?.over === true) return expiredError(request);
    if (options.signal?.aborted === true) return abortedError(request.op);
    const bytes = countRequestBytes(request);
    return bytes > requestBytesMax
      ? zkTooLargeError({
          what: {
            en: `a ${request.op} request of ${bytes} bytes is too large for ZooKeeper`,
            zh: `${request.op} 请求的大小为 ${bytes} 字节，超过了 ZooKeeper 的上限`,
          },
        })
      : null;
  }

  #pump(): void {
    const session = this.#session;
    while (session?.connected === true && this.#outstanding < outstandingMax && this.#queue.size > 0) {
      if (session.protocol?.isReady() !== true) return;
      const pending = this.#queue.shift();
      if (pending === null) return;
      this.#outstanding++;
      session.protocol?.send(pending.request, (outcome) => this.#onResponse(session, pending, outcome));
    }
  }

  #onResponse(session: LiveSession, pending: QueuedRequest, outcome: Outcome<ClientRequest>): void {
    this.#outstanding--;
    if (outcome.error === errorCode.connectionLoss) {
      if (isRead(pending.request) && !pending.settled && this.#ended === null) this.#returned.push(pending);
      else this.#delivery.deliverReply(() => settle(pending, this.#lossError(session, pending)));
      return;
    }
    if (!pending.settled) pending.received?.(outcome);
    const unsupported = outcome.error === errorCode.unimplemented ? newerRequestError(pending.request.op) : null;
    this.#delivery.deliverReply(() => settle(pending, unsupported ?? outcome));
    this.#pump();
  }

  #lossError(session: LiveSession, { request }: QueuedRequest): Error {
    if (this.#ended !== null) return this.#ended.error();
    return zkConnectionLossError({
      what: {
        en: `the connection to ZooKeeper was lost before ${request.op} completed (session 0x${session.id.toString(16)})`,
        zh: `${request.op} 尚未收到响应，与 ZooKeeper 的连接已断开（会话 0x${session.id.toString(16)}）`,
      },
    });
  }

  #onEvent(event: WatcherEvent): void {
    const taken = this.#table.take(event);
    if (taken !== null) this.#deliver(taken.event, taken.handlers);
  }

  #deliver(event: WatchEvent, handlers: readonly WatchHandler[]): void {
    for (const handler of handlers) this.#delivery.deliverEvent(() => handler(event));
  }

  #notifyPersistentWatches(): void {
    for (const { path, handler } of [...this.#table.listPersistent()]) this.#deliver({ type: "None", path }, [handler]);
  }

  #announce(state: ConnectionState): void {
    for (const listener of [...this.#listeners]) listener(state);
    for (const waiter of [...this.#sessionWaiters]) waiter();
  }

  #waitForStateChange(atMostMs: number, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const finish = () => {
        timer.cancel();
        signal?.removeEventListener("abort", finish);
        this.#sessionWaiters.delete(finish);
        resolve();
      };
      const timer = this.#runtime.timers.after(atMostMs, finish);
      signal?.addEventListener("abort", finish);
      this.#sessionWaiters.add(finish);
    });
  }

  #closeDeadlineMs(): number {
    return Math.min(this.#session?.timeoutMs ?? closeDeadlineMaxMs, closeDeadlineMaxMs);
  }

  #unreachableError(): Error {
    return zkUnreachableError({
      what: {
        en: `could not connect to ZooKeeper at ${this.#options.servers} within ${this.#connectionTimeoutMs} ms (${this.#lastFailure})`,
        zh: `未能在 ${this.#connectionTimeoutMs} ms 内连接到 ${this.#options.servers} 上的 ZooKeeper（${this.#lastFailure}）`,
      },
    });
  }
}

function settle(pending: QueuedRequest, result: Outcome<ClientRequest> | Error): void {
  if (pending.settled) return;
  pending.settled = true;
  pending.forget?.();
  if (result instanceof Error) pending.reject(result);
  else pending.resolve(result);
}

function listenForAbort(pending: QueuedRequest, signal: AbortSignal): void {
  const abort = () => settle(pending, abortedError(pending.request.op));
  signal.addEventListener("abort", abort, { once: true });
  pending.forget = () => signal.removeEventListener("abort", abort);
}

function abortedError(what: string): Error {
  return zkAbortedError({
    what: {
      en: `a call to ZooKeeper was cancelled: ${what}`,
      zh: `对 ZooKeeper 的调用已取消：${what}`,
    },
  });
}

function expiredError(request: ClientRequest): Error {
  return zkSessionExpiredError({
    what: {
      en: `${request.op} belongs to a ZooKeeper session that has ended`,
      zh: `${request.op} 属于一个已经结束的 ZooKeeper 会话`,
    },
  });
}
