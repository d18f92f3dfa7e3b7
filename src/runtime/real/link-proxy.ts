/**
 * A proxy in front of a ZeroMQ link. It forwards connections to ZeroMQ's own socket, and closes those that send
 * oversized messages.
 */

import { normalizeAddress } from "../addresses.ts";
import { ConnectionTable, TableConnection } from "../connection-table.ts";
import type { ConnectOptions, Log, Net, Socket, Timer } from "../runtime.ts";
import { realTimers } from "./time.ts";
import { ZeromqMeter } from "./zeromq-meter.ts";

/** The destination for the connections from one client address. */
export interface ProxyUpstream {
  /** ZeroMQ's address: a port on loopback, or the path of a Unix domain socket. */
  readonly address: Pick<ConnectOptions, "host" | "port">;
  /** Called when a connection to this upstream closes. */
  onClose(): void;
}

export interface LinkProxyOptions {
  readonly net: Net;
  readonly log: Log;
  /** The maximum size of a message, including all its parts. */
  readonly messageBytesMax: number;
  /** See `ListenOptions.isPublic`. */
  readonly isPublic: boolean;
  readonly enter: (from: string) => Promise<ProxyUpstream>;
}

/** Unfinished messages of all connections together may hold this many bytes; a single message may be longer. */
const heldBytesMax = 64 * 1024 * 1024;
const connectionsMax = 1000;
const checkIntervalMs = 60_000;
const connectTimeoutMs = 5000;
/** How long pending responses may take to flush after ZeroMQ has closed a connection. */
const lingerMs = 1000;

/** Rejects with `NetError`. */
export async function openLinkProxy(host: string, port: number, options: LinkProxyOptions): Promise<ConnectionTable> {
  const { net, log, messageBytesMax, isPublic } = options;
  const unfinishedBytesMax = Math.max(heldBytesMax, messageBytesMax);
  const bounds = { name: `ZeroMQ, port ${port}`, connectionsMax, checkIntervalMs, unfinishedBytesMax };
  const table = new ConnectionTable({ net, log, timers: realTimers }, bounds);
  await table.listen({ ...(host === "*" ? {} : { host }), port, isPublic }, (outer) => {
    table.admit(outer);
    table.add(new ProxyConnection(table, outer, options));
  });
  return table;
}

class ProxyConnection extends TableConnection {
  /** Always idle, so that the least recently active connection can be evicted when the table is full. */
  readonly isIdle = true;
  readonly #meter: ZeromqMeter;
  /** The connection to ZeroMQ. */
  #inner: Socket | null = null;
  /** The linger timer, started when ZeroMQ closes its side. */
  #lingering: Timer | null = null;

  constructor(table: ConnectionTable, outer: Socket, options: LinkProxyOptions) {
    super(table, outer);
    this.#meter = new ZeromqMeter(options.messageBytesMax);
    // Nothing is read before ZeroMQ's side is connected.
    this.pause(true);
    this.#connectUpstream(options).catch((error: unknown) =>
      this.#reject(`cannot forward the connection: ${String(error)}`),
    );
  }

  checkIdle(): void {}

  resume(): void {}

  protected onData(bytes: Uint8Array): void {
    const fault = this.#meter.take(bytes);
    const { unfinished } = this.table;
    unfinished.update(this, this.#meter.heldBytes);
    if (fault !== null) {
      this.#reject(`it ${fault}`);
      return;
    }
    if (this.#inner?.write(bytes) === false) this.pause(true);
    const most = unfinished.largestConnection as ProxyConnection | null;
    if (most !== null)
      most.#reject(`its message of ${most.#meter.heldBytes} bytes does not end, and the buffer is full`);
  }

  protected onDrain(): void {
    this.#inner?.resume();
  }

  /** Does nothing, so that data that the client already sent is still forwarded. */
  protected override onClientGone(): void {}

  protected onClientEnd(): void {
    this.#inner?.end();
  }

  /** Closes the connection to ZeroMQ. Complete messages are still forwarded. */
  protected onClose(): void {
    this.#lingering?.cancel();
    this.#inner?.end();
  }

  async #connectUpstream({ net, enter }: LinkProxyOptions): Promise<void> {
    const upstream = await enter(normalizeAddress(this.remoteAddress));
    const inner = await net.connect({ ...upstream.address, timeoutMs: connectTimeoutMs }).catch((error: unknown) => {
      upstream.onClose();
      throw error;
    });
    inner.handle({
      data: (bytes) => {
        if (!this.socket.write(bytes)) inner.pause();
      },
      drain: () => this.pause(false),
      end: () => this.socket.end(),
      close: () => {
        upstream.onClose();
        this.socket.end();
        this.pause(false);
        if (!this.isOver) this.#lingering = realTimers.after(lingerMs, () => this.destroy());
      },
    });
    this.#inner = inner;
    if (this.isOver) inner.destroy();
    else this.pause(false);
  }

  #reject(reason: string): void {
    if (this.isOver) return;
    this.table.logClose(this, reason);
    this.destroy();
    this.#inner?.destroy();
  }
}
