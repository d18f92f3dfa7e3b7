/**
 * Simulated request and reply links, like ZeroMQ's REQ and REP. Messages are length-prefixed frames on a simulated TCP
 * connection, so partitions, delays and crashes affect them too.
 */
import { FrameDecoder } from "../../platform/base/index.ts";
import { parseAddress } from "../addresses.ts";
import { pause } from "../pause.ts";
import {
  type Net,
  NetError,
  type ReplyLink,
  type RequestHandler,
  type RequestLink,
  type Socket,
  type Timers,
} from "../runtime.ts";

/** ZeroMQ's reconnect interval, as transport sets it. */
const reconnectMs = 50;
const connectTimeoutMs = 5_000;
const lengthBytes = 4;

export async function bindReply(
  net: Net,
  address: string,
  answer: RequestHandler,
  maxBytes: number,
): Promise<ReplyLink> {
  const endpoint = parseTcpEndpoint(address);
  const sockets = new Set<Socket>();
  let last: Promise<void> = Promise.resolve();
  const listener = await net.listen({ host: endpoint.host, port: endpoint.port }, (socket) => {
    sockets.add(socket);
    const frames = new FrameDecoder(maxBytes);
    const take = (request: Uint8Array): void => {
      last = last
        .then(async () => socket.write(prefixLength(await answer(request, socket.remoteAddress))))
        .then(() => {});
    };
    socket.handle({
      data: (bytes) => frames.decode(bytes, take) || socket.destroy(),
      close: () => sockets.delete(socket),
    });
  });
  return {
    address: `tcp://${endpoint.host}:${listener.port}`,
    close: async () => {
      await listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

export class SimulatedRequestLink implements RequestLink {
  readonly #net: Net;
  readonly #timers: Timers;
  readonly #endpoint: { readonly host: string; readonly port: number };
  readonly #maxBytes: number;
  #socket: Socket | null = null;
  #waiting: ((answer: Uint8Array | null) => void) | null = null;
  #closed = false;

  constructor(net: Net, timers: Timers, address: string, maxBytes: number) {
    this.#net = net;
    this.#timers = timers;
    this.#endpoint = parseTcpEndpoint(address);
    this.#maxBytes = maxBytes;
  }

  call(request: Uint8Array, timeoutMs: number): Promise<Uint8Array | null> {
    if (this.#closed) return Promise.resolve(null);
    const { promise, resolve } = Promise.withResolvers<Uint8Array | null>();
    const timer = this.#timers.after(timeoutMs, () => this.#end(null));
    const onResponse = (answer: Uint8Array | null): void => {
      timer.cancel();
      resolve(answer);
    };
    this.#waiting = onResponse;
    void this.#send(request, onResponse);
    return promise;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#end(null);
  }

  /** Completes the pending request. Without a response, it also closes the connection to discard a late response. */
  #end(answer: Uint8Array | null): void {
    const waiting = this.#waiting;
    this.#waiting = null;
    if (answer === null) {
      this.#socket?.destroy();
      this.#socket = null;
    }
    waiting?.(answer);
  }

  async #send(request: Uint8Array, waiting: unknown): Promise<void> {
    while (this.#waiting === waiting) {
      const socket = this.#socket ?? (await this.#connect());
      if (socket === null) await pause(this.#timers, reconnectMs);
      else if (this.#waiting === waiting) {
        socket.write(prefixLength(request));
        return;
      }
    }
  }

  async #connect(): Promise<Socket | null> {
    const socket = await this.#net.connect({ ...this.#endpoint, timeoutMs: connectTimeoutMs }).catch(() => null);
    if (socket === null) return null;
    const frames = new FrameDecoder(this.#maxBytes);
    const take = (answer: Uint8Array): void => {
      if (this.#socket === socket) this.#end(answer);
    };
    socket.handle({
      data: (bytes) => frames.decode(bytes, take) || socket.destroy(),
      close: () => {
        if (this.#socket === socket) this.#socket = null;
      },
    });
    if (this.#waiting === null || this.#socket !== null) {
      socket.destroy();
      return this.#socket;
    }
    this.#socket = socket;
    return socket;
  }
}

function prefixLength(frame: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(lengthBytes + frame.length);
  new DataView(bytes.buffer).setUint32(0, frame.length);
  bytes.set(frame, lengthBytes);
  return bytes;
}

function parseTcpEndpoint(address: string): { readonly host: string; readonly port: number } {
  const parsed = parseAddress(address);
  if (parsed.kind === "tcp") return parsed;
  throw new NetError("EINVAL", `not the address of a host and its port: ${address}`);
}
