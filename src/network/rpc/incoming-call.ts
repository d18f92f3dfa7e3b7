/** The context that a Thrift handler receives: who the caller is, and whether it is still connected. */
import type { MessageHead, Method } from "../../platform/wire/thrift/index.ts";

export interface IncomingCall {
  /** All calls of one connection have the same object. */
  readonly connection: CallerConnection;
  /**
   * Calls `listener` once if the client disconnects before the response, or now if it already has. One listener per
   * call.
   */
  onClientGone(listener: () => void): void;
}

/** The caller's connection, for data that outlives a call. */
export interface CallerConnection {
  readonly isOver: boolean;
  /** True if the server closed the connection because of a client error, such as an oversized call. */
  readonly isRefused: boolean;
  /** Calls `listener` once when the connection closes, after the calls' listeners, or now if it is already closed. */
  onGone(listener: () => void): void;
}

/** A call that is being handled. */
export class ReceivedCall implements IncomingCall {
  readonly connection: CallerConnection;
  readonly method: Method<unknown, unknown>;
  readonly head: MessageHead;
  /** The size of the call's frame. */
  readonly bytes: number;
  #listener: (() => void) | null = null;

  constructor(connection: CallerConnection, method: Method<unknown, unknown>, head: MessageHead, bytes: number) {
    this.connection = connection;
    this.method = method;
    this.head = head;
    this.bytes = bytes;
  }

  onClientGone(listener: () => void): void {
    if (this.connection.isOver) listener();
    else this.#listener = listener;
  }

  /** Notifies the disconnect listener. Returns false if there is none. */
  notifyClientGone(): boolean {
    const listener = this.#listener;
    this.#listener = null;
    listener?.();
    return listener !== null;
  }
}
