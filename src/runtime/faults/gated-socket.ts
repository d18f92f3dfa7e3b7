/**
 * A connection behind a gate. While the gate is cut, the bytes of both sides wait, and neither side learns
 * that the other has closed. While it delays, everything arrives later, in order.
 * Only the side that connected has a gate, and it serves both directions.
 */
import { ForwardingSocket } from "../forwarding-socket.ts";
import type { NetError, Socket, SocketHandlers, Timer, Timers } from "../runtime.ts";
import type { Gate } from "./gates.ts";

/** Above this size `write` asks its caller to wait. */
const queuedBytesMax = 64 * 1024;

interface DelayedItem {
  readonly dueMs: number;
  readonly bytes: number;
  deliver(): void;
}

/** Passes things on in their order, each when its time has come and the gate is open. */
class DelayQueue {
  bytes = 0;
  readonly #gate: Gate;
  readonly #timers: Timers;
  readonly #nowMs: () => number;
  readonly #moved: () => void;
  #waiting: DelayedItem[] = [];
  #timer: Timer | null = null;

  /** `moved` is called when something has passed that had to wait. */
  constructor(gate: Gate, timers: Timers, nowMs: () => number, moved: () => void) {
    this.#gate = gate;
    this.#timers = timers;
    this.#nowMs = nowMs;
    this.#moved = moved;
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  /** Passes at once when nothing stands in the way. */
  enqueue(bytes: number, deliver: () => void): void {
    const { cut, delayMs } = this.#gate.state;
    if (!cut && delayMs === 0 && this.isEmpty) {
      deliver();
      return;
    }
    this.#waiting.push({ dueMs: this.#nowMs() + delayMs, bytes, deliver });
    this.bytes += bytes;
    this.flush();
  }

  flush(): void {
    this.#timer?.cancel();
    this.#timer = null;
    while (!this.#gate.state.cut) {
      const [first] = this.#waiting;
      if (first === undefined) return;
      const leftMs = first.dueMs - this.#nowMs();
      if (leftMs > 0) {
        this.#timer = this.#timers.after(leftMs, () => this.flush());
        return;
      }
      this.#waiting.shift();
      this.bytes -= first.bytes;
      first.deliver();
      this.#moved();
    }
  }

  drop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#waiting = [];
    this.bytes = 0;
  }
}

export class GatedSocket extends ForwardingSocket {
  readonly #timers: Timers;
  readonly #out: DelayQueue;
  readonly #in: DelayQueue;
  readonly #forget: () => void;
  #handlers: SocketHandlers | null = null;
  #paused = false;
  #owesDrain = false;
  #destroyed = false;
  #closedBehind = false;
  #over = false;

  constructor(socket: Socket, gate: Gate, timers: Timers, nowMs: () => number) {
    super(socket);
    this.#timers = timers;
    this.#out = new DelayQueue(gate, timers, nowMs, () => this.#onDrain());
    this.#in = new DelayQueue(gate, timers, nowMs, () => this.#updateReading());
    this.#forget = gate.onChange(() => this.#flush());
  }

  override get bufferedBytes(): number {
    return this.#out.bytes + this.behind.bufferedBytes;
  }

  override handle(handlers: SocketHandlers): void {
    this.#handlers = handlers;
    this.behind.handle({
      data: (bytes) => {
        this.#in.enqueue(bytes.length, () => handlers.data(bytes));
        this.#updateReading();
      },
      drain: () => this.#onDrain(),
      end: () => this.#in.enqueue(0, () => (handlers.end === undefined ? this.end() : handlers.end())),
      ...(handlers.peerClosed === undefined ? {} : { peerClosed: () => this.#paused && handlers.peerClosed?.() }),
      // The other side's word of its end may wait at the gate; this side knows of its own.
      close: (error) => {
        this.#closedBehind = true;
        if (this.#destroyed) this.#close(error);
        else this.#in.enqueue(0, () => this.#close(error));
      },
    });
  }

  override write(bytes: Uint8Array): boolean {
    if (this.#over || this.#destroyed) return true;
    let taken = true;
    this.#out.enqueue(bytes.length, () => {
      taken = this.behind.write(bytes);
    });
    if (taken && this.#out.bytes <= queuedBytesMax) return true;
    this.#owesDrain = true;
    return false;
  }

  override pause(): void {
    this.#paused = true;
    this.#updateReading();
  }

  override resume(): void {
    this.#paused = false;
    this.#updateReading();
  }

  override end(): void {
    this.#out.enqueue(0, () => this.behind.end());
  }

  override destroy(): void {
    this.#destroyed = true;
    this.#out.drop();
    this.#in.drop();
    this.behind.destroy();
    // It may have closed before, behind the gate.
    if (this.#closedBehind) this.#timers.soon(() => this.#close());
  }

  #flush(): void {
    this.#out.flush();
    this.#in.flush();
  }

  /** While much waits at the gate, the socket is not read: that bounds what waits. */
  #updateReading(): void {
    if (this.#paused || !this.#in.isEmpty) this.behind.pause();
    else this.behind.resume();
  }

  #onDrain(): void {
    if (!this.#owesDrain || this.#out.bytes > 0 || this.behind.bufferedBytes > 0) return;
    this.#owesDrain = false;
    this.#handlers?.drain?.();
  }

  #close(error?: NetError): void {
    if (this.#over) return;
    this.#over = true;
    this.#forget();
    const handlers = this.#handlers;
    if (error === undefined) handlers?.close();
    else handlers?.close(error);
  }
}
