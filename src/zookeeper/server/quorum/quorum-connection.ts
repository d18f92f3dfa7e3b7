/**
 * One connection between leader and learner. At first, code reads it packet by packet (`receive`); later, packets are
 * delivered as they come (`deliver`). Everything that is sent in one turn is batched into one write.
 */

import { JuteError } from "../../../platform/wire/zookeeper/index.ts";
import { encodeQuorumPacket, type QuorumPacket, QuorumStream } from "../../../platform/wire/zookeeper/quorum/index.ts";
import type { NetError, Runtime, Socket, SocketHandlers, Timer } from "../../../runtime/index.ts";

/** Thrown when the peer disconnects, times out or violates the protocol. This is a normal way for a role to end. */
export class QuorumConnectionEnded extends Error {
  override readonly name = "QuorumConnectionEnded";
}

/** Reading is paused while more than this many bytes are unprocessed. */
const unreadMaxBytes = 0x10_0000;
/** A peer is disconnected when more than this many bytes are waiting to be sent to it. */
const unsentMaxBytes = 0x1000_0000;

export class QuorumConnection {
  readonly remote: string;
  /** When bytes last arrived (monotonic). */
  lastReceivedMs: number;
  readonly #runtime: Runtime;
  readonly #socket: Socket;
  readonly #stream: QuorumStream;
  #outbox: Uint8Array[] = [];
  #unreadBytes = 0;
  #paused = false;
  #ended: QuorumConnectionEnded | null = null;
  #onPacket: ((packet: QuorumPacket) => void) | null = null;
  #onEnd: ((reason: QuorumConnectionEnded) => void) | null = null;
  #wake: (() => void) | null = null;
  #drained: (() => void)[] = [];
  #watchdog: Timer | null = null;
  #readTimeoutMs = Number.POSITIVE_INFINITY;

  /**
   * Takes over the socket; call it in the turn in which the socket was received. `maxFieldBytes`: see `QuorumStream`.
   */
  constructor(runtime: Runtime, socket: Socket, maxFieldBytes: number) {
    this.#stream = new QuorumStream(maxFieldBytes);
    this.#runtime = runtime;
    this.#socket = socket;
    this.remote = `/${socket.remoteAddress}:${socket.remotePort}`;
    this.lastReceivedMs = runtime.clock.monotonicMs();
    const handlers: SocketHandlers = {
      data: (bytes) => this.#onData(bytes),
      drain: () => this.#drain(),
      close: (error?: NetError) => this.close(error?.message ?? "the connection was closed by the other side"),
    };
    socket.handle(handlers);
  }

  get isOpen(): boolean {
    return this.#ended === null;
  }

  /** Closes the connection if no data arrives for `timeoutMs`. */
  setReadTimeout(timeoutMs: number): void {
    this.lastReceivedMs = this.#runtime.clock.monotonicMs();
    this.#readTimeoutMs = timeoutMs;
    this.#watch();
  }

  /** Returns the next packet. Rejects with `QuorumConnectionEnded`. */
  receive(): Promise<QuorumPacket> {
    return this.#read(() => this.#stream.next());
  }

  /** Returns a string between two packets. */
  receiveString(): Promise<string> {
    return this.#read(() => this.#stream.nextString());
  }

  /** Returns all bytes that have arrived, at least one. */
  receiveBytes(): Promise<Buffer> {
    return this.#read(() => {
      const rest = this.#stream.takeRest();
      return rest.length === 0 ? null : rest;
    });
  }

  /** Returns surplus bytes of `receiveBytes` to the stream. */
  unread(bytes: Uint8Array): void {
    this.#stream.push(bytes);
  }

  /** Passes all buffered and future packets to `onPacket`. `onEnd` is called once, when the connection closes. */
  deliver(onPacket: (packet: QuorumPacket) => void, onEnd: (reason: QuorumConnectionEnded) => void): void {
    this.#onPacket = onPacket;
    this.#onEnd = onEnd;
    if (this.#ended !== null) {
      onEnd(this.#ended);
      return;
    }
    this.#dispatch();
  }

  send(packet: QuorumPacket): void {
    this.sendBytes(encodeQuorumPacket(packet));
  }

  /** Queues raw bytes, which the caller must not modify afterwards. */
  sendBytes(bytes: Uint8Array): void {
    if (this.#ended !== null) return;
    if (this.#outbox.length === 0) this.#runtime.timers.soon(() => this.flush());
    this.#outbox.push(bytes);
  }

  get queued(): readonly Uint8Array[] {
    return this.#outbox;
  }

  /** Writes the queued data to the socket. Returns false if its buffer is full; see `waitForDrain`. */
  flush(): boolean {
    if (this.#ended !== null || this.#outbox.length === 0) return true;
    const bytes = Buffer.concat(this.#outbox);
    this.#outbox = [];
    const behindBytes = this.#socket.bufferedBytes;
    const isWritable = this.#socket.write(bytes);
    if (behindBytes > unsentMaxBytes) this.close("the other side is not reading");
    return isWritable;
  }

  /** Resolves when the socket has room again, or is closed. */
  waitForDrain(): Promise<void> {
    if (this.#ended !== null || this.#socket.bufferedBytes === 0) return Promise.resolve();
    return new Promise((resolve) => this.#drained.push(resolve));
  }

  close(reason: string): void {
    if (this.#ended !== null) return;
    this.flush();
    this.#ended = new QuorumConnectionEnded(reason);
    this.#watchdog?.cancel();
    this.#socket.destroy();
    this.#drain();
    this.#wake?.();
    this.#onEnd?.(this.#ended);
  }

  #onData(bytes: Uint8Array): void {
    if (this.#ended !== null) return;
    this.lastReceivedMs = this.#runtime.clock.monotonicMs();
    this.#stream.push(bytes);
    if (this.#onPacket !== null) {
      this.#dispatch();
      return;
    }
    this.#unreadBytes += bytes.length;
    if (this.#unreadBytes > unreadMaxBytes && !this.#paused) {
      this.#paused = true;
      this.#socket.pause();
    }
    this.#wake?.();
  }

  #dispatch(): void {
    this.#resume();
    try {
      while (this.#ended === null) {
        const packet = this.#stream.next();
        if (packet === null) return;
        this.#onPacket?.(packet);
      }
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.close(`a packet cannot be read: ${error.message}`);
    }
  }

  async #read<T>(take: () => T | null): Promise<T> {
    for (;;) {
      if (this.#ended !== null) throw this.#ended;
      const value = this.#parse(take);
      if (value !== null) return value;
      this.#resume();
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
      this.#wake = null;
    }
  }

  #parse<T>(take: () => T | null): T | null {
    try {
      return take();
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.close(`a packet cannot be read: ${error.message}`);
      throw new QuorumConnectionEnded(error.message);
    }
  }

  #resume(): void {
    this.#unreadBytes = 0;
    if (!this.#paused) return;
    this.#paused = false;
    this.#socket.resume();
  }

  #drain(): void {
    const waiting = this.#drained;
    this.#drained = [];
    for (const resolve of waiting) resolve();
  }

  #watch(): void {
    this.#watchdog?.cancel();
    if (this.#ended !== null || this.#readTimeoutMs === Number.POSITIVE_INFINITY) return;
    const leftMs = this.lastReceivedMs + this.#readTimeoutMs - this.#runtime.clock.monotonicMs();
    this.#watchdog = this.#runtime.timers.after(Math.max(leftMs, 0), () => {
      // After a pause of the whole process, the bytes that have arrived meanwhile must be read first.
      this.#runtime.timers.soon(() => {
        const silentMs = this.#runtime.clock.monotonicMs() - this.lastReceivedMs;
        if (silentMs >= this.#readTimeoutMs) this.close(`Read timed out after ${Math.round(silentMs)} ms`);
        else this.#watch();
      });
    });
  }
}
