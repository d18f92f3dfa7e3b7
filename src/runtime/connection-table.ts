/**
 * The table of a server's connections bounds their number and checks them regularly. When the table is full,
 * the connection that has been silent longest makes room for a new one, so idle clients keep nobody out.
 */

import { RequestBufferBudget } from "./request-buffer-budget.ts";
import type { Listener, ListenOptions, Runtime, Socket, Timer } from "./runtime.ts";

/** The connection of one client. `onData` and what else a server does with it are in the server's own class. */
export abstract class TableConnection {
  protected readonly table: ConnectionTable;
  protected readonly socket: Socket;
  /** True means that nothing more is read or answered. The socket may still send what it has. */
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

  /** True means that the client waits for no answer. */
  abstract get isIdle(): boolean;
  /** Called at the table's regular checks. Ends the connection when its client has stood still for too long. */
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

  /** Sends what was answered, then closes. */
  end(): void {
    this.#unregister();
    this.socket.end();
    // What still comes is read and dropped; otherwise the client's own end would never show.
    this.pause(false);
  }

  /** The client is gone, but what it sent is still unread. */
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
  /** What is served, as the log calls it. */
  readonly name: string;
  readonly connectionsMax: number;
  readonly checkIntervalMs: number;
  /** The most bytes of all unfinished requests; see `RequestBufferBudget`. */
  readonly unfinishedBytesMax: number;
}

type TableRuntime = Pick<Runtime, "log" | "net" | "timers">;

/** Closed connections get this long to deliver answers that are on their way. */
const lingerMs = 1000;
/** The log names this many closed connections between two checks; it only counts the rest. */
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
  /** Counts the regular checks. */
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

  /**
   * Makes room for one more connection. Returns false if all clients wait for answers, and `newcomer` has to go.
   * The log tells both.
   */
  admit(newcomer: Pick<Socket, "remoteAddress" | "remotePort">): boolean {
    const { connectionsMax } = this.#options;
    while (this.#connections.size >= connectionsMax) {
      const idle = this.#findMostIdle();
      if (idle === undefined) {
        this.logClose(newcomer, "all connections wait for answers");
        return false;
      }
      this.logClose(idle, `it is the most idle of ${connectionsMax}, and another one wants to connect`);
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

  /** Logs why a connection is closed. Many in a short time are logged in one line. */
  logClose({ remoteAddress, remotePort }: Pick<Socket, "remoteAddress" | "remotePort">, reason: string): void {
    if (++this.#loggedCount > loggedMax) return;
    this.#runtime.log.warn(
      `${this.#options.name}: closing the connection of ${remoteAddress}:${remotePort}: ${reason}`,
    );
  }

  /** Takes no more connections, ends all, and resolves when they are closed. */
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
