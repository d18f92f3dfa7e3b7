/**
 * A session adapter that uses the package node-zookeeper-client: the client protocol of 3.4, only on real sockets. The
 * package itself reconnects and sends watches again, but it does not notice a silent server. So this adapter sends a
 * probe request periodically, and closes the connection if there is no response. See docs/design/zookeeper.md.
 */

import { type ClientRequest, errorCode, eventType } from "../../platform/wire/zookeeper/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import { formatHost } from "./connect-string.ts";
import { createConnectTimeouts } from "./connect-timeout.ts";
import { createClient, type PackageClient, State } from "./package-library.ts";
import { getErrorCode, type OutcomeCallback, readLong, sendThroughPackage } from "./package-requests.ts";
import type {
  AuthInfo,
  Outcome,
  ProtocolSession,
  SessionAdapter,
  SessionListener,
  SessionOptions,
} from "./session-adapter.ts";
import { SessionLifetime } from "./session-lifetime.ts";

/** Use it only with the real Runtime, since the package opens sockets and timers itself. */
export const packageSessionAdapter: SessionAdapter = {
  name: "node-zookeeper-client",
  protocol: "3.4",
  open: (runtime, options, listener) => new PackageSession(runtime, options, listener),
};

class PackageSession implements ProtocolSession {
  readonly #runtime: Runtime;
  readonly #options: SessionOptions;
  readonly #client: PackageClient;
  #listener: SessionListener | null;
  #connected = false;
  /** Whether the listener was last told that the session is connected. */
  #announced = false;
  #began = false;
  #probing = false;
  #probes: Timer | null = null;
  /** Ends the current connection attempt, because the package has no handshake timeout. */
  #handshake: Timer | null = null;
  #disconnectedAtMs: number;
  readonly #lifetime: SessionLifetime;
  #closed: (() => void) | null = null;

  constructor(runtime: Runtime, options: SessionOptions, listener: SessionListener) {
    this.#runtime = runtime;
    this.#options = options;
    this.#listener = listener;
    this.#lifetime = new SessionLifetime(runtime.clock);
    this.#disconnectedAtMs = runtime.clock.monotonicMs();
    const servers = options.hosts.map(formatHost).join(",");
    this.#client = createClient(servers, {
      sessionTimeout: options.timeoutMs,
      spinDelay: spinDelayMs,
      retries: 0,
    });
    for (const { scheme, auth } of options.auth) this.#client.addAuthInfo(scheme, Buffer.from(auth));
    this.#client.on("state", (state: object) => this.#onStateChange(state));
    const { connectionManager } = this.#client;
    const { findNextServer, onSocketError } = connectionManager;
    const takeConnectTimeoutMs = createConnectTimeouts(options);
    connectionManager.findNextServer = (connect) =>
      findNextServer.call(connectionManager, (server) => {
        // Stop the package from opening another connection after the session has ended.
        if (this.#listener === null) return;
        this.#handshake?.cancel();
        this.#handshake = runtime.timers.after(takeConnectTimeoutMs(options.timeoutMs), () => this.#drop());
        connect(server);
      });
    // The package does not report why a server could not be reached.
    connectionManager.onSocketError = (error) => {
      onSocketError.call(connectionManager, error);
      if (!this.#announced) this.#listener?.onUnreachable(error.message);
    };
    connectionManager.on("state", (state: number) => {
      // Discard any partial response, or the package would join it with the next connection's bytes.
      if (state === managerDisconnected) connectionManager.pendingBuffer = null;
    });
    this.#client.connect();
  }

  isReady(): boolean {
    return this.#connected;
  }

  send<R extends ClientRequest>(request: R, done: (outcome: Outcome<R>) => void): void {
    const sentAtMs = this.#runtime.clock.monotonicMs();
    const onOutcome: OutcomeCallback = (outcome) => {
      if (outcome.error !== errorCode.connectionLoss) this.#onConfirm(sentAtMs);
      (done as OutcomeCallback)(outcome);
    };
    if (!this.#connected) onOutcome(lost);
    else {
      try {
        sendThroughPackage(this.#client, request, this.#watcher, onOutcome);
      } catch {
        // The package throws for an invalid argument.
        onOutcome({ error: errorCode.badArguments, reply: null });
      }
    }
  }

  #onConfirm(sentAtMs: number): void {
    if (!this.#lifetime.recordResponse(sentAtMs)) {
      // Send no more requests until the package has noticed the disconnect.
      this.#connected = false;
      this.#drop();
    }
    this.#listener?.onConfirm(this.#lifetime, readLong(this.#client.connectionManager.zxid));
  }

  addAuth(auth: AuthInfo): void {
    this.#client.addAuthInfo(auth.scheme, Buffer.from(auth.auth));
  }

  close(deadlineMs: number): Promise<void> {
    this.#listener = null;
    this.#handshake?.cancel();
    this.#probes?.cancel();
    if (!this.#connected) {
      this.#drop();
      return Promise.resolve();
    }
    return new Promise((resolve) => {
      const deadline = this.#runtime.timers.after(deadlineMs, () => {
        this.#drop();
        resolve();
      });
      this.#closed = () => {
        deadline.cancel();
        resolve();
      };
      this.#client.close();
    });
  }

  #onStateChange(state: object): void {
    const { SYNC_CONNECTED, DISCONNECTED, EXPIRED, AUTH_FAILED } = State;
    if (state === SYNC_CONNECTED) this.#onConnect();
    else if (state === DISCONNECTED) {
      const was = this.#announced;
      this.#connected = false;
      this.#announced = false;
      this.#disconnectedAtMs = this.#runtime.clock.monotonicMs();
      this.#probes?.cancel();
      if (was) this.#listener?.onDisconnect("the connection closed");
      this.#closed?.();
    } else if (state === EXPIRED || state === AUTH_FAILED) {
      this.#connected = false;
      this.#probes?.cancel();
      this.#handshake?.cancel();
      const listener = this.#listener;
      this.#listener = null;
      this.#drop();
      listener?.onEnd(state === EXPIRED ? "expired" : "authFailed");
    }
  }

  #onConnect(): void {
    this.#handshake?.cancel();
    this.#connected = true;
    const timeoutMs = this.#client.getSessionTimeout();
    this.#probing = false;
    this.#probes = this.#runtime.timers.every(Math.max(1, timeoutMs / 3), () => this.#probe());
    if (!this.#began) this.#armWatches();
    this.#began = true;
    // The package does not report when the handshake was sent, so use the last disconnect as a lower bound. The next
    // probe provides a better value.
    this.#lifetime.onConnect(this.#disconnectedAtMs, timeoutMs);
    this.#listener?.onConfirm(this.#lifetime, 0);
    this.#probe();
    const sessionId = this.#client.getSessionId().readBigInt64BE(0);
    this.#announced = true;
    this.#listener?.onConnect({ sessionId, timeoutMs, server: this.#options.hosts.map(formatHost).join(",") });
  }

  /**
   * Sends a probe every third of the timeout, and drops the connection if no response arrives before the next probe.
   */
  #probe(): void {
    if (this.#probing) {
      this.#drop();
      return;
    }
    this.#probing = true;
    this.send({ op: "exists", path: "/", watch: false }, () => {
      this.#probing = false;
    });
  }

  /**
   * The package cannot close a connection, so this uses its socket. Only an error makes the package cancel its connect
   * timer, which would otherwise keep the process alive, or close a later connection.
   */
  #drop(): void {
    this.#client.connectionManager.socket?.destroy(new Error("the server did not respond in time"));
  }

  readonly #watcher = (event: { readonly type: number; readonly path: string }) => {
    this.#listener?.onEvent({ type: event.type, path: event.path, state: 0 });
  };

  /** Sets the watches of the old session in a new one, by the rules of setWatches. */
  #armWatches(): void {
    const { paths, sinceZxid } = this.#options.getWatches();
    const fire = (type: number, path: string) => this.#listener?.onEvent({ type, path, state: 0 });
    for (const path of paths.data) {
      this.#client.exists(path, this.#watcher, (error, stat) => {
        if (error) return;
        if (stat === null) fire(eventType.nodeDeleted, path);
        else if (readLong(stat.mzxid) > sinceZxid) fire(eventType.nodeDataChanged, path);
      });
    }
    for (const path of paths.exist) {
      this.#client.exists(path, this.#watcher, (error, stat) => {
        if (!error && stat !== null) fire(eventType.nodeCreated, path);
      });
    }
    for (const path of paths.child) {
      this.#client.getChildren(path, this.#watcher, (error, _children, stat) => {
        if (error) {
          if (getErrorCode(error) === errorCode.noNode) fire(eventType.nodeDeleted, path);
        } else if (readLong(stat.pzxid) > sinceZxid) fire(eventType.nodeChildrenChanged, path);
      });
    }
  }
}

const spinDelayMs = 100;
/** The package's constant for a disconnected connection. */
const managerDisconnected = 0;
const lost = { error: errorCode.connectionLoss, reply: null } as const;
