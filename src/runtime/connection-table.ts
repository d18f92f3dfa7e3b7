/**
 * Tracks a server's connections, limits their number and checks them periodically. When the table is full, the
 * longest-idle connection is closed, so that idle clients cannot lock others out.
 */

import { RequestBufferBudget } from "./request-buffer-budget.ts";
import type { Listener, ListenOptions, Runtime, Socket, Timer } from "./runtime.ts";

/** The base class of a client connection. Each server's subclass implements its protocol. */
export abstract class TableConnection {
  protected readonly table: ConnectionTable;
  protected readonly socket: Socket;
  /** True once the connection has stopped reading and responding. The socket may still flush its buffer. */
  isOver = false;
  /** The value of `ConnectionTable.tick` when the connection last received something. */
  lastReceivedTick: number;
  #isPaused = false;

  constructor(table: ConnectionTable, socket: Socket) {
    this.table = table;
    this.socket = socket;
    this.lastReceivedTick = table.tick;
    socket.handle({
      data: (bytes) => {
        if (this.isOver) return;
        this.lastReceivedTick = table.tick;
        this.onData(bytes);
      },
      drain: () => this.onDrain(),
      end: () => this.onClientEnd(),
      peerClosed: () => this.onClientGone(),
      close: () => {
        this.#unregister();
        table.forget(this);
      },
    });
  }

  /** True if the client is not waiting for a response. */
  abstract get isIdle(): boolean;
  /** Called periodically. Closes the connection if the client has stalled for too long. */
  abstract checkIdle(): void;
  /** Called when there is room for unfinished requests again. */
  abstract resume(): void;
  protected abstract onData(bytes: Uint8Array): void;
  protected abstract onDrain(): void;
  protected abstract onClientEnd(): void;
  /** Called once, when the connection is over. */
  protected abstract onClose(): void;

  get remoteAddress(): string {
    return this.socket.remoteAddress;
  }

  get remotePort(): number {
    return this.socket.remotePort;
  }

  /** Flushes the pending responses, then closes the connection. */
  end(): void {
    this.#unregister();
    this.socket.end();
    // Keep reading and discarding input, or the client's close would never be detected.
    this.pause(false);
  }

  /** Called when the client has disconnected while some of its data is still unread. */
  protected onClientGone(): void {
    this.destroy();
  }

  destroy(): void {
    this.#unregister();
    this.socket.destroy();
  }

  protected pause(isPaused: boolean): void {
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    if (isPaused) this.socket.pause();
    else this.socket.resume();
  }

  #unregister(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.table.unfinished.update(this, 0);
    this.onClose();
  }
}

export interface TableOptions {
  /** The server's name in log messages. */
  readonly name: string;
  readonly connectionsMax: number;
  readonly checkIntervalMs: number;
  /** The maximum total size of all unfinished requests; see `RequestBufferBudget`. */
  readonly unfinishedBytesMax: number;
}

type TableRuntime = Pick<Runtime, "log" | "net" | "timers">;

/** How long a closing connection may take to flush its responses. */
const lingerMs = 1000;
/** The maximum number of closed connections logged individually per check interval. The rest are only counted. */
const loggedMax = 10;

export class ConnectionTable {
  readonly #runtime: TableRuntime;
  readonly #options: TableOptions;
  readonly #connections = new Set<TableConnection>();
  readonly unfinished: RequestBufferBudget<TableConnection>;
  #listener: Listener | null = null;
  #checkTimer: Timer | null = null;
  #loggedCount = 0;
  #lastGone: (() => void) | null = null;
  /** The number of periodic checks so far. */
  tick = 0;

  constructor(runtime: TableRuntime, options: TableOptions) {
    this.#runtime = runtime;
    this.#options = options;
    this.unfinished = new RequestBufferBudget(options.unfinishedBytesMax);
  }

  get size(): number {
    return this.#connections.size;
  }

  get port(): number {
    return this.#listener?.port ?? 0;
  }

  /** Rejects with `NetError`. */
  async listen(address: ListenOptions, onConnection: (socket: Socket) => void): Promise<void> {
    this.#listener = await this.#runtime.net.listen(address, onConnection);
    this.#checkTimer = this.#runtime.timers.every(this.#options.checkIntervalMs, () => this.#checkConnections());
  }

  /** Makes room for a new connection. Returns false if no connection is idle, so that `newcomer` must be rejected. */
  admit(newcomer: Pick<Socket, "remoteAddress" | "remotePort">): boolean {
    const { connectionsMax } = this.#options;
    while (this.#connections.size >= connectionsMax) {
      const idle = this.#findMostIdle();
      if (idle === undefined) {
        this.logClose(newcomer, "all connections are waiting for responses");
        return false;
      }
      this.logClose(idle, `it is the longest idle of ${connectionsMax}, and another one wants to connect`);
      this.#connections.delete(idle);
      idle.destroy();
    }
    return true;
  }

  add(connection: TableConnection): void {
    this.#connections.add(connection);
  }

  forget(connection: TableConnection): void {
    this.#connections.delete(connection);
    this.unfinished.forget(connection);
    if (this.#connections.size === 0) this.#lastGone?.();
  }

  /** Logs why a connection was closed. A burst of closes is summarized in one line. */
  logClose({ remoteAddress, remotePort }: Pick<Socket, "remoteAddress" | "remotePort">, reason: string): void {
    if (++this.#loggedCount > loggedMax) return;
    this.#runtime.log.warn(
      `${this.#options.name}: closing the connection of ${remoteAddress}:${remotePort}: ${reason}`,
    );
  }

  /** Stops accepting connections, closes the existing ones, and resolves when they are closed. */
  async close(): Promise<void> {
    const closing = this.#listener?.close();
    await this.#endAll();
    await closing;
  }

  async #endAll(): Promise<void> {
    this.#checkTimer?.cancel();
    for (const connection of this.#connections) connection.end();
    if (this.#connections.size === 0) return;
    const gone = new Promise<void>((resolve) => {
      this.#lastGone = resolve;
    });
    const timer = this.#runtime.timers.after(lingerMs, () => {
      for (const connection of this.#connections) connection.destroy();
    });
    await gone;
    timer.cancel();
  }

  #findMostIdle(): TableConnection | undefined {
    let found: TableConnection | undefined;
    for (const connection of this.#connections) {
      if (connection.isIdle && (found === undefined || connection.lastReceivedTick < found.lastReceivedTick))
        found = connection;
    }
    return found;
  }

  #checkConnections(): void {
    this.tick++;
    if (this.#loggedCount > loggedMax)
      this.#runtime.log.warn(
        `${this.#options.name}: closed ${this.#loggedCount - loggedMax} more connections for such reasons`,
      );
    this.#loggedCount = 0;
    for (const connection of this.#connections) connection.checkIdle();
  }
}
