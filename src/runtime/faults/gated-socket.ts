/**
 * Applies network faults to a connection. A partition holds data and close notifications in both directions. A delay
 * delivers them late but in order. Only the connecting side is wrapped, and it handles both directions.
 */
import { ForwardingSocket } from "../forwarding-socket.ts";
import type { NetError, Socket, SocketHandlers, Timer, Timers } from "../runtime.ts";
import type { Gate } from "./gates.ts";

/** Above this size, `write` asks its caller to wait, and reading pauses. */
const queuedBytesMax = 64 * 1024;

interface DelayedItem {
  readonly dueMs: number;
  readonly bytes: number;
  deliver(): void;
}

/** Delivers items in order, each once its delay has elapsed and there is no partition. */
class DelayQueue {
  bytes = 0;
  readonly #gate: Gate;
  readonly #timers: Timers;
  readonly #nowMs: () => number;
  readonly #moved: () => void;
  #waiting: DelayedItem[] = [];
  #timer: Timer | null = null;

  /** `moved` is called after a queued item has been delivered. */
  constructor(gate: Gate, timers: Timers, nowMs: () => number, moved: () => void) {
    this.#gate = gate;
    this.#timers = timers;
    this.#nowMs = nowMs;
    this.#moved = moved;
  }

  /** Queues a delivery, or performs it immediately if there is no fault and the queue is empty. */
  enqueue(bytes: number, deliver: () => void): void {
    const { cut, delayMs } = this.#gate.state;
    if (!cut && delayMs === 0 && this.#waiting.length === 0) {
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
      // A close by the peer is subject to the fault, but a local close is reported immediately.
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
    // The underlying socket may already have closed, with the notification still held by the fault.
    if (this.#closedBehind) this.#timers.soon(() => this.#close());
  }

  #flush(): void {
    this.#out.flush();
    this.#in.flush();
  }

  /** Pauses reading while the queue is full, to limit memory use. */
  #updateReading(): void {
    if (this.#paused || this.#in.bytes > queuedBytesMax) this.behind.pause();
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
