/**
 * What a handler sees of a call besides its arguments: who made it, and whether somebody still waits for the answer.
 */
import type { MessageHead, Method } from "../../platform/wire/thrift/index.ts";

export interface IncomingCall {
  /** All calls of one connection have the same object. */
  readonly connection: CallerConnection;
  /**
   * Calls the listener once when the client leaves before it gets an answer, or at once when it has left.
   * One listener for each call.
   */
  onClientGone(listener: () => void): void;
}

/** The caller's connection, for data that outlives a call. */
export interface CallerConnection {
  readonly isOver: boolean;
  /** True means that the server has closed it for a fault of the caller, such as a call that is too long. */
  readonly isRefused: boolean;
  /** Calls the listener once when the connection has ended, after those of its calls, or at once when it has ended. */
  onGone(listener: () => void): void;
}

/** Only its handler sees a call that is answered at once. */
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

  /** Returns false when nobody listens. */
  notifyClientGone(): boolean {
    const listener = this.#listener;
    this.#listener = null;
    listener?.();
    return listener !== null;
  }
}
