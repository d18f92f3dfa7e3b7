/**
 * Keeps one election connection to every other server (QuorumCnxManager). The server with the higher id initiates the
 * connection: if a server with a lower id connects, the receiver closes that connection and connects back. Old votes
 * are useless, so only the newest is queued for each server, and the last vote is resent on a new connection.
 */
import { FrameDecoder, getErrorMessage } from "../../../platform/base/index.ts";
import {
  anonymousObserver,
  encodeInitialMessage,
  maxNotificationBytes,
  parseAddress,
  readInitialMessage,
} from "../../../platform/wire/zookeeper/quorum/index.ts";
import { formatAddress, type Listener, NetError, pause, type Runtime, type Socket } from "../../../runtime/index.ts";
import { portError } from "../errors.ts";
import { type Ensemble, formatPeerAddress } from "./ensemble.ts";

export interface ElectionConnectionsOptions {
  /** Receives each notification, including this server's own, without its length prefix. */
  readonly onMessage: (sid: number, payload: Uint8Array) => void;
}

/** zookeeper.electionPortBindRetry: attempts, one second apart. */
const bindAttempts = 3;
const bindRetryMs = 1_000;
/** The maximum number of connections that have not sent their id. Above it, the longest-idle one is closed. */
const unidentifiedMax = 64;
/** The maximum number of connected servers, configured or not. Further connections are refused. */
const peersMax = 512;

interface Peer {
  readonly sid: number;
  link: Socket | null;
  dialing: boolean;
  /** The newest message that was not sent yet. */
  waiting: Uint8Array | null;
  lastSent: Uint8Array | null;
  /** True means that the socket's buffer is full, and `waiting` is sent at `drain`. */
  blocked: boolean;
  /** When the link was made or has last received something (monotonic). */
  lastReceivedMs: number;
}

export class ElectionConnections {
  readonly #runtime: Runtime;
  readonly #ensemble: Ensemble;
  readonly #options: ElectionConnectionsOptions;
  readonly #peers = new Map<number, Peer>();
  readonly #unidentified = new Set<Socket>();
  #listener: Listener | null = null;
  #nextAnonymousSid = -1;
  #closed = false;

  constructor(runtime: Runtime, ensemble: Ensemble, options: ElectionConnectionsOptions) {
    this.#runtime = runtime;
    this.#ensemble = ensemble;
    this.#options = options;
  }

  /** Opens the election port. Rejects if it is still in use after all retries. */
  async listen(): Promise<void> {
    const me = this.#ensemble.members.get(this.#ensemble.myId);
    if (me === undefined) return;
    const where = {
      port: me.electionPort,
      ...(this.#ensemble.listenOnAllIps ? {} : { host: me.host }),
      // An Apache server with a smaller id asks to be called back, and disconnects before its account can be checked.
      onUnknownAccount: () => this.connectAll(),
    };
    for (let attempt = 1; ; attempt++) {
      try {
        this.#listener = await this.#runtime.net.listen(where, (socket) => this.#accept(socket));
        break;
      } catch (error) {
        this.#runtime.log.error(`Exception while listening to address ${formatAddress(me.host, me.electionPort)}`, {
          error: getErrorMessage(error),
        });
        if (this.#closed || attempt >= bindAttempts)
          throw portError(error, me.electionPort, `election port of server.${me.sid}`);
        await pause(this.#runtime.timers, bindRetryMs);
      }
    }
    if (this.#closed) await this.#listener.close();
    const address = formatPeerAddress(me.host, me.electionPort, true);
    this.#runtime.log.info(`${me.sid} is accepting connections now, my election bind port: ${address}`);
  }

  /**
   * Sends `message`, which includes its length prefix. A message to this server itself is delivered in a later turn.
   */
  send(sid: number, message: Uint8Array): void {
    if (this.#closed) return;
    if (sid === this.#ensemble.myId) {
      this.#runtime.timers.soon(() => {
        if (!this.#closed) this.#options.onMessage(sid, message.subarray(4));
      });
      return;
    }
    const peer = this.#findPeer(sid);
    if (peer === null) return;
    peer.waiting = message;
    if (peer.link === null) this.#dial(peer);
    else this.#flush(peer);
  }

  connectAll(): void {
    for (const sid of this.#peers.keys()) this.#dial(this.#findPeer(sid)!);
  }

  /**
   * Replaces links that are older than `sinceMs` and have received nothing since. A partition may have broken them,
   * which TCP would detect only after many minutes.
   */
  reconnectSilent(sinceMs: number): void {
    for (const peer of this.#peers.values()) {
      if (peer.link === null || peer.lastReceivedMs >= sinceMs) continue;
      this.#runtime.log.debug(`Reconnecting to ${peer.sid}: no response`);
      this.#drop(peer);
      this.#dial(peer);
    }
  }

  /** Returns whether the send queue of at least one server is empty. */
  haveDelivered(): boolean {
    for (const peer of this.#peers.values()) if (peer.waiting === null) return true;
    return false;
  }

  async close(): Promise<void> {
    this.#closed = true;
    for (const socket of this.#unidentified) socket.destroy();
    this.#unidentified.clear();
    for (const peer of this.#peers.values()) peer.link?.destroy();
    this.#peers.clear();
    if (this.#listener !== null) {
      this.#runtime.log.info("Leaving listener");
      await this.#listener.close();
    }
  }

  #findPeer(sid: number): Peer | null {
    const known = this.#peers.get(sid);
    if (known !== undefined) return known;
    if (this.#peers.size >= peersMax && !this.#ensemble.members.has(sid)) return null;
    const peer: Peer = {
      sid,
      link: null,
      dialing: false,
      waiting: null,
      lastSent: null,
      blocked: false,
      lastReceivedMs: 0,
    };
    this.#peers.set(sid, peer);
    return peer;
  }

  #dial(peer: Peer, calledFrom?: { readonly host: string; readonly port: number }): void {
    if (this.#closed || peer.link !== null || peer.dialing) return;
    const member = this.#ensemble.members.get(peer.sid);
    const target = calledFrom ?? (member === undefined ? null : { host: member.host, port: member.electionPort });
    if (target === null) {
      this.#runtime.log.warn(`Invalid server id: ${peer.sid}`);
      return;
    }
    peer.dialing = true;
    this.#runtime.net.connect({ ...target, timeoutMs: this.#ensemble.connectTimeoutMs }).then(
      (socket) => {
        peer.dialing = false;
        this.#onConnect(peer, socket);
      },
      (error: unknown) => {
        peer.dialing = false;
        if (this.#closed) return;
        const resolved = !(error instanceof NetError && error.code === "ENOTFOUND");
        const address = formatPeerAddress(target.host, target.port, resolved);
        this.#runtime.log.warn(`Cannot open channel to ${peer.sid} at election address ${address}`, {
          error: getErrorMessage(error),
        });
      },
    );
  }

  /** Handles an outgoing connection that the peer has accepted. */
  #onConnect(peer: Peer, socket: Socket): void {
    if (this.#closed || this.#peers.get(peer.sid) !== peer) {
      this.#ignore(socket);
      return;
    }
    const me = this.#ensemble.members.get(this.#ensemble.myId)!;
    const introduction = encodeInitialMessage(me.sid, formatAddress(me.host, me.electionPort));
    if (me.sid < peer.sid) {
      this.#runtime.log.info(
        `Have smaller server identifier, so dropping the connection: (myId:${me.sid} --> sid:${peer.sid})`,
      );
      socket.handle({ data() {}, close() {} });
      socket.write(introduction);
      socket.end();
      return;
    }
    socket.write(introduction);
    this.#adopt(peer, socket, null);
  }

  #accept(socket: Socket): void {
    if (this.#closed) {
      this.#ignore(socket);
      return;
    }
    for (const oldest of this.#unidentified) {
      if (this.#unidentified.size < unidentifiedMax) break;
      this.#unidentified.delete(oldest);
      oldest.destroy();
    }
    const caller = formatAddress(socket.remoteAddress, socket.remotePort);
    this.#runtime.log.info(`Received connection request from /${caller}`);
    this.#unidentified.add(socket);
    const givesUpMs = this.#ensemble.syncLimit * this.#ensemble.tickMs;
    const timer = this.#runtime.timers.after(givesUpMs, () => socket.destroy());
    let handlers: { data(bytes: Uint8Array): void; drain(): void; close(): void } | null = null;
    let received = Buffer.alloc(0);
    const onIdentified = (): void => {
      timer.cancel();
      this.#unidentified.delete(socket);
    };
    socket.handle({
      data: (bytes) => {
        if (handlers !== null) {
          handlers.data(bytes);
          return;
        }
        received = Buffer.concat([received, bytes]);
        const reading = readInitialMessage(received);
        if (reading.kind === "incomplete") return;
        onIdentified();
        if (reading.kind === "malformed") {
          this.#runtime.log.error("Initial message parsing error!", { reason: reading.reason, from: caller });
          socket.destroy();
          return;
        }
        const rest = received.subarray(reading.length);
        received = Buffer.alloc(0);
        handlers = this.#onInitialMessage(socket, reading.sid, reading.address, rest);
      },
      drain: () => handlers?.drain(),
      close: () => {
        onIdentified();
        handlers?.close();
      },
    });
  }

  #onInitialMessage(
    socket: Socket,
    claimed: bigint,
    address: string,
    rest: Uint8Array,
  ): { data(bytes: Uint8Array): void; drain(): void; close(): void } | null {
    const sid = claimed === anonymousObserver ? this.#nextAnonymousSid-- : Number(claimed);
    const me = this.#ensemble.myId;
    if (sid === me) {
      this.#runtime.log.warn(
        `We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.`,
      );
      socket.destroy();
      return null;
    }
    const peer = this.#findPeer(sid);
    if (peer === null) {
      socket.destroy();
      return null;
    }
    if (sid < me && sid >= 0) {
      this.#drop(peer);
      socket.destroy();
      if (this.#ensemble.members.has(sid)) this.#dial(peer, parseAddress(address) ?? undefined);
      return null;
    }
    return this.#adopt(peer, socket, rest);
  }

  /**
   * Makes `socket` the connection to `peer`. For an accepted socket, `rest` is the data after its initial message. For
   * an outgoing socket, `rest` is null, and this method installs the handlers.
   */
  #adopt(
    peer: Peer,
    socket: Socket,
    rest: Uint8Array | null,
  ): { data(bytes: Uint8Array): void; drain(): void; close(): void } {
    this.#drop(peer);
    peer.link = socket;
    peer.blocked = false;
    peer.lastReceivedMs = this.#runtime.clock.monotonicMs();
    const frames = new FrameDecoder(maxNotificationBytes, 1);
    const handlers = {
      data: (bytes: Uint8Array) => {
        if (peer.link !== socket) return;
        peer.lastReceivedMs = this.#runtime.clock.monotonicMs();
        if (!frames.decode(bytes, (payload) => this.#options.onMessage(peer.sid, payload))) {
          this.#runtime.log.warn(`Connection broken for id ${peer.sid}, my id = ${this.#ensemble.myId}`, {
            error: "Received packet with invalid packet length",
          });
          this.#drop(peer);
        }
      },
      drain: () => {
        if (peer.link !== socket) return;
        peer.blocked = false;
        this.#flush(peer);
      },
      close: (error?: NetError) => {
        if (peer.link !== socket) return;
        peer.link = null;
        if (this.#closed) return;
        const sid = peer.sid;
        const me = this.#ensemble.myId;
        const reason = error === undefined ? {} : { error: error.message };
        this.#runtime.log.warn(`Connection broken for id ${sid}, my id = ${me}`, reason);
        this.#runtime.log.warn(`Interrupting SendWorker thread from RecvWorker. sid: ${sid}. myId: ${me}`);
      },
    };
    if (rest === null) socket.handle(handlers);
    peer.waiting ??= peer.lastSent;
    this.#flush(peer);
    if (rest !== null && rest.length > 0) handlers.data(rest);
    return handlers;
  }

  #flush(peer: Peer): void {
    if (peer.link === null || peer.blocked || peer.waiting === null) return;
    const message = peer.waiting;
    peer.waiting = null;
    peer.lastSent = message;
    // Write a copy, because the socket takes ownership of its bytes, and the message may have to be resent.
    peer.blocked = !peer.link.write(Uint8Array.from(message));
  }

  #drop(peer: Peer): void {
    const link = peer.link;
    peer.link = null;
    link?.destroy();
  }

  #ignore(socket: Socket): void {
    socket.handle({ data() {}, close() {} });
    socket.destroy();
  }
}
