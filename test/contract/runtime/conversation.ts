/** A socket that records every call, for suites that check the order of calls. */
import type { NetError, Runtime, Socket } from "../../../src/runtime/index.ts";

export class Conversation {
  readonly socket: Socket;
  /** The events so far: `data`, `end`, `drain`, `close` or `close CODE`. Consecutive `data` events count as one. */
  readonly events: string[] = [];
  readonly closed: Promise<NetError | undefined>;
  #chunks: Uint8Array[] = [];
  #length = 0;
  #waiting: (() => void)[] = [];

  /** If `answersEnd` is false, the socket stays half open when the peer ends its side, and `end` is recorded. */
  constructor(socket: Socket, options: { readonly answersEnd: boolean } = { answersEnd: true }) {
    this.socket = socket;
    this.closed = new Promise((resolve) => {
      socket.handle({
        data: (bytes) => {
          this.#chunks.push(bytes.slice());
          this.#length += bytes.length;
          if (this.events.at(-1) !== "data") this.#record("data");
          else this.#wake();
        },
        drain: () => this.#record("drain"),
        ...(options.answersEnd ? {} : { end: () => this.#record("end") }),
        close: (error) => {
          this.#record(error === undefined ? "close" : `close ${error.code}`);
          resolve(error);
        },
      });
    });
  }

  get received(): Uint8Array {
    return new Uint8Array(Buffer.concat(this.#chunks));
  }

  get receivedBytes(): number {
    return this.#length;
  }

  get text(): string {
    return new TextDecoder().decode(this.received);
  }

  /** Resolves when the condition is true. It is checked at each event. */
  async waitUntil(condition: () => boolean): Promise<void> {
    while (!condition()) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  #record(event: string): void {
    this.events.push(event);
    this.#wake();
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  }
}

export function toBytes(value: string): Uint8Array {
  return new TextEncoder().encode(value);
}

export function pause(runtime: Runtime, delayMs: number): Promise<void> {
  return new Promise((resolve) => {
    runtime.timers.after(delayMs, resolve);
  });
}

export async function getErrorCode(promise: Promise<unknown>): Promise<string> {
  try {
    await promise;
    return "no error";
  } catch (error) {
    return error instanceof Error && "code" in error ? String(error.code) : String(error);
  }
}
