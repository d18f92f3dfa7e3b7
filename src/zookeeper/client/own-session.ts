/**
 * Daemons use this session adapter. It speaks ZooKeeper's client protocol of 3.8 over the Runtime's sockets,
 * so it also runs in the simulated world. It keeps one session over many connections:
 * it tries the servers in turn, resumes the session, authenticates, and sets the watches again.
 */

import {
  type ClientRequest,
  type ConnectResponse,
  errorCode,
  passwordBytes,
  type WatchPaths,
} from "../../platform/wire/zookeeper/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import { formatHost, type Host, HostRotation } from "./connect-string.ts";
import { createConnectTimeouts } from "./connect-timeout.ts";
import { Connection } from "./connection.ts";
import type {
  AuthInfo,
  Outcome,
  ProtocolSession,
  SessionAdapter,
  SessionListener,
  SessionOptions,
} from "./session-adapter.ts";
import { SessionLifetime } from "./session-lifetime.ts";

export const ownSessionAdapter: SessionAdapter = {
  name: "storm-lab",
  protocol: "3.8",
  open: (runtime, options, listener) => new OwnSession(runtime, options, listener),
};

class OwnSession implements ProtocolSession {
  readonly #runtime: Runtime;
  readonly #options: SessionOptions;
  readonly #listener: SessionListener;
  readonly #rotation: HostRotation;
  readonly #auth: AuthInfo[];
  #timeoutMs: number;
  readonly #takeConnectTimeoutMs: (sessionMs: number) => number;
  #sessionId = 0n;
  #password: Buffer = Buffer.alloc(passwordBytes);
  #lastZxid = 0;
  #connection: Connection | null = null;
  #connected = false;
  readonly #lifetime: SessionLifetime;
  /** True if a response came too late to prove that the session is alive, so this connection takes no more requests. */
  #doubtful = false;
  #retry: Timer | null = null;
  #ended = false;
  /** True means that the session is being closed, and the listener gets no more calls. */
  #closing = false;
  #closers: (() => void)[] = [];

  constructor(runtime: Runtime, options: SessionOptions, listener: SessionListener) {
    this.#runtime = runtime;
    this.#options = options;
    this.#listener = listener;
    this.#rotation = new HostRotation(options.hosts, runtime.random);
    this.#auth = [...options.auth];
    this.#timeoutMs = options.timeoutMs;
    this.#takeConnectTimeoutMs = createConnectTimeouts(options);
    this.#lifetime = new SessionLifetime(runtime.clock);
    this.#connectNext();
  }

  isReady(): boolean {
    return this.#connected && !this.#doubtful;
  }

  send<R extends ClientRequest>(request: R, done: (outcome: Outcome<R>) => void): void {
    if (this.#connection === null || !this.#connected) done({ error: errorCode.connectionLoss, reply: null });
    else this.#connection.send(request, done);
  }

  addAuth(auth: AuthInfo): void {
    this.#auth.push(auth);
    if (this.#connected) this.#sendAuth(auth);
  }

  close(deadlineMs: number): Promise<void> {
    if (this.#ended) return Promise.resolve();
    this.#closing = true;
    return new Promise((resolve) => {
      const deadline = this.#runtime.timers.after(deadlineMs, () => this.#finish("closed"));
      this.#closers.push(() => {
        deadline.cancel();
        resolve();
      });
      if (this.#sessionId === 0n) this.#finish("closed before it began");
      else if (this.#connected) this.#sendClose();
    });
  }

  #connectNext(): void {
    const { host, delayMs } = this.#rotation.next();
    this.#retry = this.#runtime.timers.after(delayMs, () => this.#connect(host));
  }

  #connect(host: Host): void {
    const connectTimeoutMs = this.#takeConnectTimeoutMs(this.#timeoutMs);
    this.#connection = new Connection(
      this.#runtime,
      {
        host,
        connectTimeoutMs,
        handshake: {
          protocolVersion: 0,
          // An abandoned session only needs closing, so accept even a server that is behind the client's last zxid.
          lastZxidSeen: this.#closing ? 0 : this.#lastZxid,
          timeoutMs: this.#options.timeoutMs,
          sessionId: this.#sessionId,
          password: this.#password,
          readOnly: false,
          hasReadOnlyByte: true,
        },
      },
      {
        onOpen: (response, handshakeAtMs) => this.#onOpen(response, host, handshakeAtMs),
        onConfirm: (sentAtMs, zxid) => this.#onConfirm(sentAtMs, zxid),
        onEvent: (event) => {
          if (!this.#closing) this.#listener.onEvent(event);
        },
        onClose: (reason) => this.#onDisconnect(`${formatHost(host)}: ${reason}`),
      },
    );
  }

  #onOpen(response: ConnectResponse, host: Host, handshakeAtMs: number): void {
    if (response.timeoutMs <= 0) {
      this.#finish("expired");
      return;
    }
    this.#rotation.onSuccess();
    this.#sessionId = response.sessionId;
    this.#password = response.password;
    this.#timeoutMs = response.timeoutMs;
    this.#connected = true;
    this.#lifetime.onConnect(handshakeAtMs, response.timeoutMs);
    this.#doubtful = false;
    if (this.#closing) {
      this.#sendClose();
      return;
    }
    this.#listener.onConfirm(this.#lifetime, 0);
    for (const auth of this.#auth) this.#sendAuth(auth);
    const { paths, sinceZxid } = this.#options.getWatches();
    for (const part of splitWatches(paths)) {
      const plain = part.persistent.length + part.persistentRecursive.length === 0;
      this.#connection?.send({ op: plain ? "setWatches" : "setWatches2", relativeZxid: sinceZxid, watches: part });
    }
    this.#listener.onConnect({
      sessionId: response.sessionId,
      timeoutMs: response.timeoutMs,
      server: formatHost(host),
    });
  }

  #onConfirm(sentAtMs: number, zxid: number): void {
    this.#lastZxid = Math.max(this.#lastZxid, zxid);
    if (!this.#lifetime.recordResponse(sentAtMs)) this.#doubtful = true;
    if (!this.#closing) this.#listener.onConfirm(this.#lifetime, zxid);
    // Close the connection once all pending requests have completed.
    if (this.#doubtful && this.#connection?.outstandingCount === 0) {
      this.#connection.destroy("no response for too long: reconnecting to confirm the session");
    }
  }

  #sendAuth(auth: AuthInfo): void {
    this.#connection?.send({ op: "auth", scheme: auth.scheme, auth: auth.auth }, ({ error }) => {
      if (error === errorCode.authFailed) this.#finish("authFailed");
    });
  }

  #sendClose(): void {
    this.#connection?.send({ op: "closeSession" }, ({ error }) => {
      if (error !== errorCode.connectionLoss) this.#finish("closed");
    });
  }

  #onDisconnect(reason: string): void {
    const wasConnected = this.#connected;
    this.#connection = null;
    this.#connected = false;
    if (this.#ended) return;
    if (!this.#closing) {
      if (wasConnected) this.#listener.onDisconnect(reason);
      else this.#listener.onUnreachable(reason);
    }
    this.#connectNext();
  }

  #finish(why: "expired" | "authFailed" | "closed" | "closed before it began"): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#retry?.cancel();
    this.#connection?.destroy(why);
    for (const close of this.#closers) close();
    if (this.#closing) return;
    if (why === "expired" || why === "authFailed") this.#listener.onEnd(why);
  }
}

/** The maximum size of the paths in one setWatches request, as in Apache's client. */
const watchesBytesMax = 128 * 1024;

/** Splits the watches into batches of at most 128 KiB of paths. */
function splitWatches(paths: WatchPaths): WatchPaths[] {
  const parts: Record<keyof WatchPaths, string[]>[] = [];
  let bytes = watchesBytesMax;
  for (const kind of ["data", "exist", "child", "persistent", "persistentRecursive"] as const) {
    for (const path of paths[kind]) {
      if (bytes + path.length > watchesBytesMax) {
        parts.push({ data: [], exist: [], child: [], persistent: [], persistentRecursive: [] });
        bytes = 0;
      }
      parts.at(-1)?.[kind].push(path);
      bytes += path.length;
    }
  }
  return parts;
}
