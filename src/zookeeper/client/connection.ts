/**
 * One TCP connection to a ZooKeeper server, from the handshake to its end. It pipelines requests, receives replies and
 * watch events in order, sends pings, and detects an unresponsive server. It never reconnects.
 */
import { FrameDecoder, getErrorMessage } from "../../platform/base/index.ts";
import {
  type ClientOp,
  type ClientRequest,
  type ConnectRequest,
  type ConnectResponse,
  encodeConnect,
  encodeRequest,
  errorCode,
  findFixedXid,
  JuteReader,
  type ReplyHeader,
  readConnectResponse,
  readReply,
  readReplyHeader,
  readWatcherEvent,
  specialXid,
  type WatcherEvent,
} from "../../platform/wire/zookeeper/index.ts";
import { NetError, type Runtime, type Socket, type Timer } from "../../runtime/index.ts";
import { formatHost, type Host } from "./connect-string.ts";
import type { Outcome } from "./session-adapter.ts";

export interface ConnectionOptions {
  readonly host: Host;
  /** The timeout for the TCP connect, and separately for the handshake response. */
  readonly connectTimeoutMs: number;
  readonly handshake: ConnectRequest;
}

export interface ConnectionHandlers {
  /**
   * Called with the response to the handshake sent at `handshakeAtMs` (monotonic). A `timeoutMs` ≤ 0 means that the
   * session has expired, and the server will close the connection.
   */
  onOpen(response: ConnectResponse, handshakeAtMs: number): void;
  /** Called for each response, before the request's `done` callback. */
  onConfirm(sentAtMs: number, zxid: number): void;
  /** `zxid` is −1 for servers up to ZooKeeper 3.8. */
  onEvent(event: WatcherEvent, zxid: number): void;
  /** The final callback. All pending requests have already failed with `connectionLoss`. */
  onClose(reason: string): void;
}

/** A reply may be longer than a request, for instance the names of all children of a node. */
const maxReplyBytes = 16 * 1024 * 1024;

interface InFlightRequest {
  readonly xid: number;
  readonly op: ClientOp;
  readonly sentAtMs: number;
  readonly done: (outcome: Outcome<ClientRequest>, header: ReplyHeader | null) => void;
}

export class Connection {
  readonly #runtime: Runtime;
  readonly #options: ConnectionOptions;
  readonly #handlers: ConnectionHandlers;
  readonly #frames = new FrameDecoder(maxReplyBytes);
  #socket: Socket | null = null;
  #phase: "connecting" | "handshake" | "open" | "closed" = "connecting";
  #waiting: InFlightRequest[] = [];
  #waitingFrom = 0;
  #nextXid = 1;
  #unsent: Buffer[] = [];
  #sentAtMs = 0;
  #lastReceivedMs = 0;
  #timer: Timer | null = null;

  constructor(runtime: Runtime, options: ConnectionOptions, handlers: ConnectionHandlers) {
    this.#runtime = runtime;
    this.#options = options;
    this.#handlers = handlers;
    const { host, connectTimeoutMs } = options;
    runtime.net.connect({ host: host.host, port: host.port, timeoutMs: connectTimeoutMs }).then(
      (socket) => this.#onConnect(socket),
      (error: unknown) => this.#close(error instanceof NetError ? error.code : getErrorMessage(error)),
    );
  }

  /** Sends a request; call it only after `onOpen`. The callback's `header` is null if the connection is or was lost. */
  send<R extends ClientRequest>(
    request: R,
    done: (outcome: Outcome<R>, header: ReplyHeader | null) => void = () => {},
  ): void {
    const answer = done as InFlightRequest["done"];
    if (this.#phase !== "open") {
      answer({ error: errorCode.connectionLoss, reply: null }, null);
      return;
    }
    const xid = findFixedXid(request.op) ?? this.#takeXid();
    this.#sentAtMs = this.#runtime.clock.monotonicMs();
    this.#waiting.push({ xid, op: request.op, sentAtMs: this.#sentAtMs, done: answer });
    // All requests of one turn are sent in one write.
    if (this.#unsent.push(encodeRequest(xid, request)) === 1) queueMicrotask(() => this.#flush());
  }

  /** The number of pending requests. */
  get outstandingCount(): number {
    return this.#waiting.length - this.#waitingFrom;
  }

  destroy(reason: string): void {
    this.#close(reason);
  }

  #onConnect(socket: Socket): void {
    if (this.#phase === "closed") {
      socket.destroy();
      return;
    }
    this.#socket = socket;
    this.#phase = "handshake";
    socket.handle({
      data: (bytes) => this.#onData(bytes),
      close: (error) => this.#close(error?.code ?? "the server closed the connection"),
    });
    socket.write(encodeConnect(this.#options.handshake));
    this.#sentAtMs = this.#runtime.clock.monotonicMs();
    this.#timer = this.#runtime.timers.after(this.#options.connectTimeoutMs, () =>
      this.#close(`no response to the handshake within ${this.#options.connectTimeoutMs} ms`),
    );
  }

  #onData(bytes: Uint8Array): void {
    this.#lastReceivedMs = this.#runtime.clock.monotonicMs();
    try {
      const isValid = this.#frames.decode(bytes, (body) => {
        if (this.#phase === "handshake") this.#handleConnectResponse(body);
        else if (this.#phase === "open") this.#handlePacket(body);
      });
      if (!isValid) throw new Error(`it ${this.#frames.fault}`);
    } catch (error) {
      this.#close(`${formatHost(this.#options.host)} is not a ZooKeeper server: ${getErrorMessage(error)}`);
    }
  }

  #handleConnectResponse(body: Buffer): void {
    const response = readConnectResponse(new JuteReader(body));
    this.#timer?.cancel();
    this.#phase = "open";
    const handshakeAtMs = this.#sentAtMs;
    if (response.timeoutMs > 0) {
      const { timeoutMs } = response;
      this.#timer = this.#runtime.timers.every(Math.max(1, timeoutMs / checksPerTimeout), () =>
        this.#checkSilence(timeoutMs),
      );
    }
    this.#handlers.onOpen(response, handshakeAtMs);
  }

  #handlePacket(body: Buffer): void {
    const reader = new JuteReader(body);
    const header = readReplyHeader(reader);
    if (header.xid === specialXid.notification) {
      this.#handlers.onEvent(readWatcherEvent(reader), header.zxid);
      return;
    }
    const waiting = this.#waiting[this.#waitingFrom];
    if (waiting === undefined || waiting.xid !== header.xid) {
      this.#close(`received a reply to xid ${header.xid}, expected ${waiting?.xid ?? "none"}`);
      return;
    }
    const outcome: Outcome<ClientRequest> =
      header.error === errorCode.ok
        ? { error: errorCode.ok, reply: readReply(waiting.op, reader) }
        : { error: header.error, reply: null };
    this.#forgetFirst();
    this.#handlers.onConfirm(waiting.sentAtMs, header.zxid);
    waiting.done(outcome, header);
  }

  #forgetFirst(): void {
    this.#waitingFrom++;
    if (this.#waitingFrom === this.#waiting.length) {
      this.#waiting = [];
      this.#waitingFrom = 0;
    } else if (this.#waitingFrom === waitingCompactAt) {
      this.#waiting.splice(0, waitingCompactAt);
      this.#waitingFrom = 0;
    }
  }

  /**
   * Sends a ping after a sixth of the session timeout without a request, and disconnects after two thirds without a
   * response. Less frequent pings would not prove in time that the session is alive (see `SessionLifetime`).
   */
  #checkSilence(timeoutMs: number): void {
    const nowMs = this.#runtime.clock.monotonicMs();
    if (this.outstandingCount > 0 && nowMs - this.#getSilentSinceMs() >= (timeoutMs * 2) / 3) {
      this.#close(`no data received for ${Math.round(nowMs - this.#lastReceivedMs)} ms`);
      return;
    }
    if (nowMs - this.#sentAtMs >= timeoutMs / 6) this.send({ op: "ping" });
  }

  /**
   * Returns when the current wait for a response began. Time before the oldest pending request was sent is excluded, so
   * that a pause of this process does not count against the server.
   */
  #getSilentSinceMs(): number {
    return Math.max(this.#lastReceivedMs, this.#waiting[this.#waitingFrom]?.sentAtMs ?? 0);
  }

  #flush(): void {
    const unsent = this.#unsent;
    this.#unsent = [];
    if (this.#phase !== "open") return;
    this.#socket?.write(unsent.length === 1 ? (unsent[0] as Buffer) : Buffer.concat(unsent));
  }

  #takeXid(): number {
    const xid = this.#nextXid;
    this.#nextXid = xid === xidMax ? 1 : xid + 1;
    return xid;
  }

  #close(reason: string): void {
    if (this.#phase === "closed") return;
    this.#phase = "closed";
    this.#timer?.cancel();
    this.#socket?.destroy();
    const lost = this.#waiting.slice(this.#waitingFrom);
    this.#waiting = [];
    this.#waitingFrom = 0;
    for (const { done } of lost) done({ error: errorCode.connectionLoss, reply: null }, null);
    this.#handlers.onClose(reason);
  }
}

const checksPerTimeout = 24;
const waitingCompactAt = 1024;
const xidMax = 0x7fffffff;
