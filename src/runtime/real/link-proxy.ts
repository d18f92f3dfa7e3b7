/**
 * A proxy in front of a public ZeroMQ link. It forwards connections to loopback, and closes those that send oversized
 * messages.
 */

import { loopbackAddress, normalizeAddress } from "../addresses.ts";
import type { ConnectionTable } from "../connection-table.ts";
import type { Socket, Timer } from "../runtime.ts";
import { type LinkPortOptions, MeteredConnection, openLinkPort } from "./link-port.ts";
import { realTimers } from "./time.ts";
import { ZeromqMeter } from "./zeromq-meter.ts";

/** The destination for the connections from one client address. */
export interface ProxyUpstream {
  /** A port on loopback. */
  readonly port: number;
  /** Called when a connection to this upstream closes. */
  onClose(): void;
}

export interface LinkProxyOptions extends LinkPortOptions {
  readonly enter: (from: string) => Promise<ProxyUpstream>;
}

const connectTimeoutMs = 5000;
/** How long pending responses may take to flush after ZeroMQ has closed a connection. */
const lingerMs = 1000;

/** Rejects with `NetError`. */
export function openLinkProxy(host: string, port: number, options: LinkProxyOptions): Promise<ConnectionTable> {
  return openLinkPort(
    { host, port, isPublic: true },
    options,
    (table, outer) => new ProxyConnection(table, outer, options),
  );
}

class ProxyConnection extends MeteredConnection {
  /** The connection to ZeroMQ. */
  #inner: Socket | null = null;
  /** The linger timer, started when ZeroMQ closes its side. */
  #lingering: Timer | null = null;
  readonly #messageBytesMax: number;
  readonly #responses = new ZeromqMeter(Number.POSITIVE_INFINITY);
  /**
   * Encryption hides where a message ends. But ZeroMQ answers each request and each step of the handshake with as many
   * frames, so a message counts as unfinished until it is answered.
   */
  #unansweredBytes = 0;

  constructor(table: ConnectionTable, outer: Socket, options: LinkProxyOptions) {
    super(table, outer, options.messageBytesMax);
    this.#messageBytesMax = options.messageBytesMax;
    // Nothing is read before ZeroMQ's side is connected.
    this.pause(true);
    this.#connectUpstream(options).catch((error: unknown) =>
      this.reject(`cannot forward the connection: ${String(error)}`),
    );
  }

  protected override get heldBytes(): number {
    return this.#unansweredBytes;
  }

  protected override measure(bytes: Uint8Array): string | null {
    this.#unansweredBytes += bytes.length;
    const isTooLong = this.#unansweredBytes > this.#messageBytesMax;
    return super.measure(bytes) ?? (isTooLong ? `sends a message of more than ${this.#messageBytesMax} bytes` : null);
  }

  protected onMeteredData(bytes: Uint8Array): void {
    if (this.#inner?.write(bytes) === false) this.pause(true);
  }

  protected onDrain(): void {
    this.#inner?.resume();
  }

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
    const inner = await net
      .connect({ host: loopbackAddress, port: upstream.port, timeoutMs: connectTimeoutMs })
      .catch((error: unknown) => {
        upstream.onClose();
        throw error;
      });
    inner.handle({
      data: (bytes) => {
        this.#responses.take(bytes);
        if (this.#responses.frames >= this.meter.frames && !this.isOver) {
          this.#unansweredBytes = 0;
          this.table.unfinished.update(this, 0);
        }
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

  protected override reject(reason: string): void {
    if (this.isOver) return;
    super.reject(reason);
    this.#inner?.destroy();
  }
}
