/** Joins two streams of Node, one for each direction, into one pipe. */

import type { Readable, Writable } from "node:stream";
import type { Pipe, SocketHandlers } from "../runtime.ts";

export class RealPipe implements Pipe {
  readonly #input: Readable;
  readonly #output: Writable;
  readonly #write: (bytes: Uint8Array) => boolean;
  #handlers: SocketHandlers | null = null;
  #open = 2;

  /** `input` is the stream that this side reads. */
  constructor(input: Readable, output: Writable) {
    this.#input = input;
    this.#output = output;
    // Somebody may replace `write` of standard output to catch what `console` prints. This pipe keeps the original.
    this.#write = output.write.bind(output);
    // Ignore errors from writing to a closed peer. The `end` and `close` events report the disconnect.
    for (const stream of [input, output]) {
      stream.on("error", () => {});
      stream.once("close", () => this.#onClose());
    }
  }

  get bufferedBytes(): number {
    return this.#output.destroyed ? 0 : this.#output.writableLength;
  }

  handle(handlers: SocketHandlers): void {
    if (this.#handlers !== null) throw new Error("Pipe.handle was called twice");
    this.#handlers = handlers;
    this.#output.on("drain", () => handlers.drain?.());
    this.#input.on("end", () => {
      if (handlers.end === undefined) this.end();
      else handlers.end();
    });
    this.#input.on("data", (bytes: Uint8Array) => handlers.data(bytes));
  }

  write(bytes: Uint8Array): boolean {
    if (!this.#output.writable || bytes.length === 0) return true;
    return this.#write(bytes);
  }

  pause(): void {
    this.#input.pause();
  }

  resume(): void {
    this.#input.resume();
  }

  end(): void {
    if (this.#output.writable) this.#output.end();
  }

  #onClose(): void {
    if (--this.#open === 0) this.#handlers?.close();
  }
}
