/**
 * Holds the votes that reach a ZooKeeper server's election port in a mailbox until the user delivers them. To the
 * server this looks like a slow network. The simulated network must not split or merge writes.
 */

import { decodeNotification, notificationStates } from "../../../platform/wire/zookeeper/quorum/index.ts";
import {
  ForwardingSocket,
  type NetError,
  type Runtime,
  type Socket,
  type SocketHandlers,
} from "../../../runtime/index.ts";
import type { Vote } from "../../../zookeeper/index.ts";
import type { Envelope, Mailbox } from "./mailbox.ts";

const electionPort = 3888;

/** A server's notification to another: its state and its vote. */
export interface Notification {
  readonly state: (typeof notificationStates)[number];
  readonly vote: Vote;
}

export interface VoteHoldOptions {
  readonly host: string;
  readonly mailbox: Mailbox<Notification>;
  /** If this returns false, votes are delivered immediately. */
  readonly isHeld: () => boolean;
  readonly hostAt: (address: string) => string;
}

export function holdVotes(runtime: Runtime, holding: VoteHoldOptions): Runtime {
  const { net } = runtime;
  const wrapSocket = (socket: Socket, port: number): Socket =>
    port === electionPort ? new HeldVotes(socket, runtime, holding) : socket;
  return {
    ...runtime,
    net: {
      listen: (options, onConnection) =>
        net.listen(options, (socket) => onConnection(wrapSocket(socket, options.port))),
      connect: async (options) => wrapSocket(await net.connect(options), options.port),
    },
  };
}

class HeldVotes extends ForwardingSocket {
  readonly #runtime: Runtime;
  readonly #holding: VoteHoldOptions;
  readonly #waiting = new Set<Envelope<Notification>>();
  #handlers: SocketHandlers | null = null;
  /** True if the peer closed the connection after sending the held votes. */
  #closedBehind = false;

  constructor(socket: Socket, runtime: Runtime, holding: VoteHoldOptions) {
    super(socket);
    this.#runtime = runtime;
    this.#holding = holding;
  }

  override handle(handlers: SocketHandlers): void {
    this.#handlers = handlers;
    this.behind.handle({
      ...handlers,
      data: (bytes) => this.#receive(bytes),
      close: (error) => this.#close(error),
    });
  }

  override destroy(): void {
    this.#withdraw();
    this.behind.destroy();
    this.#runInProcess(() => this.#settle());
  }

  #receive(bytes: Uint8Array): void {
    const notification = this.#holding.isHeld() ? readNotification(bytes) : null;
    if (notification === null) {
      this.#handlers?.data(bytes);
      return;
    }
    const { host, mailbox, hostAt } = this.#holding;
    const envelope: Envelope<Notification> = {
      from: hostAt(this.remoteAddress),
      to: host,
      payload: notification,
      deliver: () =>
        this.#runInProcess(() => {
          this.#withdraw(envelope);
          this.#handlers?.data(bytes);
          this.#settle();
        }),
      // TCP cannot skip data, so dropping a message breaks the connection.
      drop: () => this.#runInProcess(() => this.destroy()),
    };
    this.#waiting.add(envelope);
    mailbox.put(envelope);
  }

  /** Runs `callback` on the event loop of the server's simulated process. */
  #runInProcess(callback: () => void): void {
    this.#runtime.timers.soon(callback);
  }

  #close(error?: NetError): void {
    if (error !== undefined) {
      this.#withdraw();
      this.#handlers?.close(error);
      return;
    }
    this.#closedBehind = true;
    this.#settle();
  }

  #settle(): void {
    if (!this.#closedBehind || this.#waiting.size > 0) return;
    this.#closedBehind = false;
    this.#handlers?.close();
  }

  /** Removes one held vote from the mailbox, or all of them. */
  #withdraw(only?: Envelope<Notification>): void {
    const gone = only === undefined ? new Set(this.#waiting) : new Set([only]);
    this.#holding.mailbox.withdraw((envelope) => gone.has(envelope));
    for (const envelope of gone) this.#waiting.delete(envelope);
  }
}

/** Parses a vote. Returns null for a connection's first message, which only identifies the sender. */
function readNotification(bytes: Uint8Array): Notification | null {
  const length = new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getInt32(0);
  const message = length === bytes.length - 4 ? decodeNotification(bytes.subarray(4)) : null;
  const state = message === null ? undefined : notificationStates[message.state];
  if (message === null || state === undefined) return null;
  const [leader, zxid, electionEpoch, peerEpoch] = [
    message.leader,
    message.zxid,
    message.electionEpoch,
    message.peerEpoch,
  ].map(Number) as [number, number, number, number];
  return { state, vote: { leader, zxid, electionEpoch, peerEpoch } };
}
