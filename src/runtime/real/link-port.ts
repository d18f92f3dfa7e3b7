/** A port of the Runtime for ZeroMQ's clients. It closes the connections that send oversized messages. */
import { ConnectionTable, TableConnection } from "../connection-table.ts";
import type { Log, Net, Socket } from "../runtime.ts";
import { realTimers } from "./time.ts";
import { type MessageSink, ZeromqMeter } from "./zeromq-meter.ts";

export interface LinkPortOptions {
  readonly net: Net;
  readonly log: Log;
  /** The maximum size of a message, including all its parts. */
  readonly messageBytesMax: number;
}

/** Unfinished messages of all connections together may hold this many bytes; a single message may be longer. */
const heldBytesMax = 64 * 1024 * 1024;
const connectionsMax = 1000;
const checkIntervalMs = 60_000;

/** `host` may be `*`. For `isPublic`, see `ListenOptions`. Rejects with `NetError`. */
export async function openLinkPort(
  { host, port, isPublic }: { readonly host: string; readonly port: number; readonly isPublic: boolean },
  { net, log, messageBytesMax }: LinkPortOptions,
  createConnection: (table: ConnectionTable, socket: Socket) => MeteredConnection,
): Promise<ConnectionTable> {
  const unfinishedBytesMax = Math.max(heldBytesMax, messageBytesMax);
  const bounds = { name: `ZeroMQ, port ${port}`, connectionsMax, checkIntervalMs, unfinishedBytesMax };
  const table = new ConnectionTable({ net, log, timers: realTimers }, bounds);
  await table.listen({ ...(host === "*" ? {} : { host }), port, isPublic }, (socket) => {
    table.admit(socket);
    table.add(createConnection(table, socket));
  });
  return table;
}

/** A connection that is closed if its message is too large, or is the largest unfinished one when memory runs out. */
export abstract class MeteredConnection extends TableConnection {
  /** Always idle, so that the least recently active connection can be evicted when the table is full. */
  readonly isIdle = true;
  protected readonly meter: ZeromqMeter;

  constructor(table: ConnectionTable, socket: Socket, messageBytesMax: number, sink?: MessageSink) {
    super(table, socket);
    this.meter = new ZeromqMeter(messageBytesMax, sink);
  }

  checkIdle(): void {}

  resume(): void {}

  /** The size of the message that has not ended yet. */
  protected get heldBytes(): number {
    return this.meter.heldBytes;
  }

  /** Returns what is wrong with the bytes, as `ZeromqMeter.take` does. */
  protected measure(bytes: Uint8Array): string | null {
    return this.meter.take(bytes);
  }

  /** Called with the bytes that have passed the meter. */
  protected abstract onMeteredData(bytes: Uint8Array): void;

  protected onData(bytes: Uint8Array): void {
    const fault = this.measure(bytes);
    const { unfinished } = this.table;
    unfinished.update(this, this.heldBytes);
    if (fault !== null) {
      this.reject(`it ${fault}`);
      return;
    }
    this.onMeteredData(bytes);
    const most = unfinished.largestConnection as MeteredConnection | null;
    if (most !== null) most.reject(`its message of ${most.heldBytes} bytes does not end, and the buffer is full`);
  }

  /** Does nothing, so that data that the client has already sent is still read. */
  protected override onClientGone(): void {}

  /** Logs the reason, and closes the connection. */
  protected reject(reason: string): void {
    if (this.isOver) return;
    this.table.logClose(this, reason);
    this.destroy();
  }
}
