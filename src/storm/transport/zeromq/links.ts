/**
 * Implements `Links` with ZeroMQ's PUSH and PULL sockets over tcp and ipc, and its REQ and ROUTER sockets with CURVE.
 * The native part is loaded when the first link is made, so a role without links does not load it.
 */
import {
  type Links,
  loopbackAddress,
  NetError,
  type PullLink,
  type PushLink,
  type ReplyLink,
  type RequestHandler,
  type RequestLink,
} from "../../../runtime/index.ts";
import { zeromqUnavailableError } from "../errors.ts";
import { serverKeys } from "./curve-keys.ts";
import type { Pull, Push, Request, Router } from "./library.ts";

type Library = typeof import("./library.ts");

/**
 * The number of frames that ZeroMQ buffers at each end of a link, in addition to OS buffers: 1 MiB with 64 KiB frames.
 * Measured over loopback, 4 is slower and more than 16 is no faster.
 */
const highWaterMark = 16;

/**
 * The receive queue is longer for ipc. If a sender closes while this queue is full, libzmq drops the data that is still
 * in the socket, regardless of the linger setting (libzmq issue 4660). With a longer queue, that happens only if the
 * reader has stalled.
 */
const ipcReceiveHighWaterMark = 128;

/** An unreachable host is retried after this time, not after the operating system's two minutes. */
const connectTimeoutMs = 5_000;
const reconnectMs = 50;
const reconnectMaxMs = 1_000;

/** The number of requests that ZeroMQ queues per client. Clients send one request at a time. */
const queuedRequestsMax = 2;
/** What encryption adds to each part of a message: a command name, a nonce, a tag and the flags. */
const curveBytes = 33;

/** A peer that announces a larger message is disconnected. This is twice the largest frame that the codec produces. */
const maxMessageBytes = 512 * 1024 * 1024;

export function createZeromqLinks(): Links {
  return {
    pull: async (address, onFrame) => {
      const zeromq = await loadLibrary();
      try {
        return await listen(zeromq, address, onFrame);
      } catch (thrown) {
        throw bindError(thrown, address);
      }
    },
    push: (address) => new ZeromqPushLink(address),
    reply: async (address, handler, maxBytes) => {
      const { Router: RouterSocket } = await loadLibrary();
      const socket = new RouterSocket({
        receiveHighWaterMark: queuedRequestsMax,
        maxMessageSize: maxBytes + curveBytes,
        linger: 0,
        curveServer: true,
        curveSecretKey: serverKeys.secretKey,
      });
      const link = new ZeromqReplyLink(socket, handler);
      try {
        await link.bind(requireTcp(address));
        return link;
      } catch (thrown) {
        throw bindError(thrown, address);
      }
    },
    request: (address, maxBytes) => new ZeromqRequestLink(requireTcp(address), maxBytes),
  };
}

async function listen(zeromq: Library, address: string, onFrame: (frame: Uint8Array) => void): Promise<PullLink> {
  // Without this check, ZeroMQ would silently take over an ipc path that another process is listening on.
  if (isIpc(address) && (await hasListener(zeromq, address))) throw addressInUseError(address);
  const link = new ZeromqPullLink(new zeromq.Pull(getReceiveOptions(address)), onFrame);
  await link.bind(address);
  return link;
}

function getReceiveOptions(address: string) {
  const receiveHighWaterMark = isIpc(address) ? ipcReceiveHighWaterMark : highWaterMark;
  return { receiveHighWaterMark, maxMessageSize: maxMessageBytes, linger: 0 };
}

const sending = {
  sendHighWaterMark: highWaterMark,
  connectTimeout: connectTimeoutMs,
  reconnectInterval: reconnectMs,
  reconnectMaxInterval: reconnectMaxMs,
  linger: 0,
};

let loaded: Promise<Library> | null = null;

/** Loads the library now. If that fails, the first link reports it. */
export async function preloadZeromq(): Promise<void> {
  await loadLibrary().catch(() => {});
}

/** Rejects with `SL-ZEROMQ-LOAD`. */
function loadLibrary(): Promise<Library> {
  loaded ??= import("./library.ts").catch((cause: unknown) => {
    throw zeromqUnavailableError(cause);
  });
  return loaded;
}

class ZeromqPullLink implements PullLink {
  readonly #socket: Pull;
  readonly #onFrame: (frame: Uint8Array) => void;
  #address = "";
  #closed = false;
  /** Resolved by `resume`; null while the link is not paused. */
  #resumed: PromiseWithResolvers<void> | null = null;

  constructor(socket: Pull, onFrame: (frame: Uint8Array) => void) {
    this.#socket = socket;
    this.#onFrame = onFrame;
  }

  get address(): string {
    return this.#address;
  }

  async bind(address: string): Promise<void> {
    this.#address = await bindSocket(this.#socket, address);
    // Not awaited: an error from a handler is a bug, and crashes the process as an unhandled rejection.
    void this.#receive();
  }

  pause(): void {
    this.#resumed ??= Promise.withResolvers();
  }

  resume(): void {
    this.#resumed?.resolve();
    this.#resumed = null;
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.resume();
    await closeSocket(this.#socket);
  }

  async #receive(): Promise<void> {
    for (;;) {
      if (this.#resumed !== null) await this.#resumed.promise;
      if (this.#closed) return;
      const frame = await this.#next();
      if (frame === null) return;
      this.#onFrame(frame);
    }
  }

  /** Returns null when the socket was closed. */
  async #next(): Promise<Uint8Array | null> {
    try {
      const [frame] = await this.#socket.receive();
      return frame ?? null;
    } catch (thrown) {
      if (this.#closed || this.#socket.closed) return null;
      throw thrown;
    }
  }
}

class ZeromqPushLink implements PushLink {
  readonly address: string;
  readonly #opening: Promise<Push | null>;
  #socket: Push | null = null;
  #closed = false;

  constructor(address: string) {
    this.address = address;
    this.#opening = this.#open();
    // Avoid an unhandled rejection. The error is reported when a frame is sent.
    this.#opening.catch(() => undefined);
  }

  send(frame: Uint8Array): Promise<void> {
    return this.#socket === null ? this.#sendFirst(frame) : this.#send(this.#socket, frame);
  }

  async close(lingerMs = 0): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    const socket = await this.#opening.catch(() => null);
    if (socket === null) return;
    socket.linger = Math.ceil(lingerMs);
    socket.close();
  }

  async #open(): Promise<Push | null> {
    const { Push: PushSocket } = await loadLibrary();
    const socket = new PushSocket(sending);
    try {
      socket.connect(this.address);
    } catch (thrown) {
      socket.close();
      throw thrown;
    }
    this.#socket = socket;
    return socket;
  }

  async #sendFirst(frame: Uint8Array): Promise<void> {
    const socket = await this.#opening;
    if (socket !== null) await this.#send(socket, frame);
  }

  #send(socket: Push, frame: Uint8Array): Promise<void> {
    return this.#closed ? Promise.resolve() : socket.send(frame);
  }
}

/** Uses a ROUTER instead of a REP: a REP stops responding when it receives something that is not ZeroMQ. */
class ZeromqReplyLink implements ReplyLink {
  readonly #socket: Router;
  readonly #handler: RequestHandler;
  #address = "";

  constructor(socket: Router, handler: RequestHandler) {
    this.#socket = socket;
    this.#handler = handler;
  }

  get address(): string {
    return this.#address;
  }

  async bind(address: string): Promise<void> {
    this.#address = await bindSocket(this.#socket, address);
    // Not awaited: an error from the handler is a bug, and crashes the process as an unhandled rejection.
    void this.#serve();
  }

  async close(): Promise<void> {
    if (!this.#socket.closed) await closeSocket(this.#socket);
  }

  /** A request has three parts: the client's identity, an empty frame and the body. Other messages are ignored. */
  async #serve(): Promise<void> {
    const socket = this.#socket;
    try {
      for (;;) {
        const [clientId, delimiter, request, ...more] = await socket.receive();
        if (clientId === undefined || delimiter?.length !== 0 || request === undefined || more.length > 0) continue;
        const response = await this.#handler(request, loopbackAddress);
        await socket.send([clientId, delimiter, response]);
      }
    } catch (thrown) {
      if (!socket.closed) throw thrown;
    }
  }
}

/** A REQ socket cannot send again after a missing response, so it is replaced with a new socket. */
class ZeromqRequestLink implements RequestLink {
  readonly #address: string;
  readonly #maxBytes: number;
  #socket: Request | null = null;
  #closed = false;

  constructor(address: string, maxBytes: number) {
    this.#address = address;
    this.#maxBytes = maxBytes;
  }

  async call(request: Uint8Array, timeoutMs: number): Promise<Uint8Array | null> {
    const zeromq = await loadLibrary();
    if (this.#closed) return null;
    this.#socket ??= createRequestSocket(zeromq, this.#maxBytes);
    const socket = this.#socket;
    socket.receiveTimeout = Math.ceil(timeoutMs);
    try {
      if (socket.lastEndpoint === null) socket.connect(this.#address);
      await socket.send(request);
      const [response] = await socket.receive();
      return response ?? null;
    } catch (thrown) {
      socket.close();
      if (this.#socket === socket) this.#socket = null;
      if (this.#closed || getErrorCode(thrown) === "EAGAIN") return null;
      throw thrown;
    }
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#socket?.close();
    this.#socket = null;
  }
}

function createRequestSocket(zeromq: Library, maxBytes: number): Request {
  const { publicKey, secretKey } = zeromq.curveKeyPair();
  const curve = { curveServerKey: serverKeys.publicKey, curvePublicKey: publicKey, curveSecretKey: secretKey };
  return new zeromq.Request({ ...sending, ...curve, maxMessageSize: maxBytes + curveBytes });
}

/** True if the ipc path accepts connections. A stale path from a killed process does not. */
async function hasListener(zeromq: Library, address: string): Promise<boolean> {
  const probe = new zeromq.Push(sending);
  try {
    const { events } = probe;
    probe.connect(address);
    for (;;) {
      const { type } = await events.receive();
      if (type === "connect") return true;
      if (type === "connect:retry" || type === "end") return false;
    }
  } finally {
    await closeSocket(probe);
  }
}

/** Returns the address where the socket listens. Closes the socket when it cannot listen. */
async function bindSocket(socket: Pull | Router, address: string): Promise<string> {
  try {
    await socket.bind(address.replace(/:0$/, ":*"));
  } catch (thrown) {
    socket.close();
    throw thrown;
  }
  return socket.lastEndpoint ?? address;
}

/**
 * Closes the socket, and waits until the library has freed its address in the background. `unbind` is avoided because
 * it uses the socket from another thread during a receive, which sometimes fails an assertion in libzmq.
 */
async function closeSocket(socket: Pull | Push | Router): Promise<void> {
  const { events } = socket;
  socket.close();
  while (!events.closed) await events.receive();
}

function isIpc(address: string): boolean {
  return address.startsWith("ipc:");
}

/** Throws `NetError` (`EINVAL`) unless the address is a tcp address. */
function requireTcp(address: string): string {
  if (/^tcp:\/\/.+:(\d+|\*)$/.test(address)) return address;
  throw new NetError("EINVAL", `not a host:port address: ${address}`);
}

function addressInUseError(address: string): NetError {
  return new NetError("EADDRINUSE", `address already in use: ${address}`);
}

/** The library's errors have the operating system's codes. */
function bindError(thrown: unknown, address: string): unknown {
  const code = getErrorCode(thrown);
  if (thrown instanceof NetError || !/^E[A-Z]+$/.test(code)) return thrown;
  return new NetError(code, `cannot listen at ${address}: ${code}`);
}

function getErrorCode(thrown: unknown): string {
  return thrown instanceof Error && "code" in thrown ? String(thrown.code) : "";
}
