/**
 * Receives frames from ZeroMQ's PUSH sockets on a port of the Runtime, which checks who connects. ZeroMQ's own PULL
 * socket would accept everyone. Source: ZMTP 3.0 (rfc.zeromq.org/spec/23), with the NULL mechanism.
 */
import { formatAddress } from "../addresses.ts";
import type { ConnectionTable } from "../connection-table.ts";
import type { PullLink, Socket } from "../runtime.ts";
import { type LinkPortOptions, MeteredConnection, openLinkPort } from "./link-port.ts";

/** The signature, the version 3.0 and the mechanism, padded to 64 bytes. */
const greeting = Buffer.from(`\xff${"\0".repeat(8)}\x7f\x03\0NULL`.padEnd(64, "\0"), "latin1");
/** A command frame of 26 bytes. The peer disconnects unless its own socket type matches PULL. */
const ready = Buffer.from("\x04\x1a\x05READY\x0bSocket-Type\0\0\0\x04PULL", "latin1");

/** Listens at `host`, which may be `*`, and calls `onFrame` with each message's first part. Rejects with `NetError`. */
export async function openPullServer(
  host: string,
  port: number,
  options: LinkPortOptions,
  onFrame: (frame: Uint8Array) => void,
): Promise<PullLink> {
  const receiver = new Receiver(onFrame);
  const table = await openLinkPort(
    { host, port, isPublic: false },
    options,
    (into, socket) => new PushConnection(into, socket, options.messageBytesMax, receiver),
  );
  return {
    address: `tcp://${formatAddress(host, table.port)}`,
    pause: () => receiver.pause(),
    resume: () => receiver.resume(),
    close: () => {
      receiver.close();
      return table.close();
    },
  };
}

/** Delivers the frames of all connections. While it is paused, it holds at most one read from each of them. */
class Receiver {
  readonly #onFrame: (frame: Uint8Array) => void;
  readonly #frames: Uint8Array[] = [];
  /** The connections that have stopped reading until the queue is empty. */
  readonly #waiting = new Set<PushConnection>();
  #isPaused = false;
  #isClosed = false;

  constructor(onFrame: (frame: Uint8Array) => void) {
    this.#onFrame = onFrame;
  }

  add(frame: Uint8Array): void {
    this.#frames.push(frame);
  }

  /** Delivers the frames that `connection` has just added. Returns false if it must wait for a call of `resume`. */
  deliverFrom(connection: PushConnection): boolean {
    if (this.#deliver()) return true;
    this.#waiting.add(connection);
    return false;
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    // The caller may be in the middle of handling a frame.
    queueMicrotask(() => {
      if (!this.#deliver()) return;
      for (const connection of this.#waiting) connection.resume();
      this.#waiting.clear();
    });
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Returns true if there is room for more frames. */
  #deliver(): boolean {
    while (!this.#isPaused && !this.#isClosed) {
      const frame = this.#frames.shift();
      if (frame === undefined) return true;
      this.#onFrame(frame);
    }
    return false;
  }
}

class PushConnection extends MeteredConnection {
  readonly #receiver: Receiver;
  /** The pieces of the current message's first part. */
  #pieces: Uint8Array[] = [];

  constructor(table: ConnectionTable, socket: Socket, messageBytesMax: number, receiver: Receiver) {
    super(table, socket, messageBytesMax, {
      onFirstPart: (piece) => this.#pieces.push(piece),
      onMessageEnd: () => {
        const [first, second] = this.#pieces;
        receiver.add(first !== undefined && second === undefined ? first : Buffer.concat(this.#pieces));
        this.#pieces = [];
      },
    });
    this.#receiver = receiver;
    socket.write(Buffer.concat([greeting, ready]));
  }

  override resume(): void {
    this.pause(false);
  }

  protected onMeteredData(): void {
    if (!this.#receiver.deliverFrom(this) && !this.isOver) this.pause(true);
  }

  protected onDrain(): void {}

  protected onClientEnd(): void {
    this.socket.end();
  }

  protected onClose(): void {}
}
