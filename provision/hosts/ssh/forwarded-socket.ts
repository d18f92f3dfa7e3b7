/** Adapts an SSH port forwarding channel to the Runtime's socket interface. */
import {
  type ConnectOptions,
  NetError,
  type Runtime,
  type Socket,
  type SocketHandlers,
  type Timers,
  withTimeout,
} from "../../../src/runtime/index.ts";
import { type Connection, forward } from "./connection.ts";
import type { Channel } from "./library.ts";

/** Rejects with NetError, SL-HOST-FORWARD and SL-HOST-LOST. */
export async function connectFrom(runtime: Runtime, connection: Connection, options: ConnectOptions): Promise<Socket> {
  const { host, port, timeoutMs } = options;
  const onTimeout = (): never => {
    throw new NetError("ETIMEDOUT", `connect ETIMEDOUT ${host}:${port} from ${connection.name}`);
  };
  const opening = forward(connection, host, port);
  try {
    return new ForwardedSocket(
      await withTimeout(runtime.timers, timeoutMs, opening, onTimeout),
      runtime,
      connection.over,
      options,
    );
  } catch (error) {
    opening.then((channel) => channel.destroy()).catch(() => {});
    throw error;
  }
}

class ForwardedSocket implements Socket {
  /** Empty, because the connection's source address is known only on the remote host. */
  readonly localAddress = "";
  readonly localPort = 0;
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #channel: Channel;
  readonly #timers: Timers;
  /** Aborted when the SSH connection has ended. */
  readonly #lost: AbortSignal;
  #handlers: SocketHandlers | null = null;
  #isClosed = false;

  constructor(channel: Channel, { timers }: Runtime, lost: AbortSignal, { host, port }: ConnectOptions) {
    this.remoteAddress = host;
    this.remotePort = port;
    this.#channel = channel;
    this.#timers = timers;
    this.#lost = lost;
    // An error also closes the channel, and the close handler reports it.
    channel.on("error", () => {});
  }

  get bufferedBytes(): number {
    return this.#isClosed ? 0 : this.#channel.writableLength;
  }

  handle(handlers: SocketHandlers): void {
    if (this.#handlers !== null) throw new Error("Socket.handle was called twice");
    this.#handlers = handlers;
    const listenWhileOpen = (event: string, listener: (bytes: Uint8Array) => void) =>
      this.#channel.on(event, (bytes: Uint8Array) => {
        if (!this.#isClosed) listener(bytes);
      });
    listenWhileOpen("drain", () => handlers.drain?.());
    listenWhileOpen("end", () => {
      if (this.#lost.aborted) return;
      if (handlers.end === undefined) this.end();
      else handlers.end();
    });
    listenWhileOpen("close", () => {
      this.#isClosed = true;
      if (this.#lost.aborted) handlers.close(new NetError("ECONNRESET", "the connection to the host broke"));
      else handlers.close();
    });
    listenWhileOpen("data", (bytes) => handlers.data(bytes));
  }

  write(bytes: Uint8Array): boolean {
    if (!this.#channel.writable || bytes.length === 0) return true;
    return this.#channel.write(bytes);
  }

  pause(): void {
    this.#channel.pause();
  }

  resume(): void {
    this.#channel.resume();
  }

  end(): void {
    if (this.#channel.writable) this.#channel.end();
  }

  /** Closes the socket. Any further data from the host is discarded. */
  destroy(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#channel.resume().destroy();
    this.#timers.soon(() => this.#handlers?.close());
  }
}
