/** A socket that begins with an exchange of lines, and may then be handed on as an ordinary socket. */
import { ForwardingSocket } from "../forwarding-socket.ts";
import type { NetError, Socket, SocketHandlers } from "../runtime.ts";

export class LineSocket extends ForwardingSocket {
  #unread = Buffer.alloc(0);
  #handlers: SocketHandlers | null = null;
  #closed: { readonly error: NetError | undefined } | null = null;
  #wake = (): void => {};

  constructor(behind: Socket, lineBytesMax = 1024) {
    super(behind);
    behind.handle({
      data: (bytes) => {
        if (this.#handlers !== null) return this.#handlers.data(bytes);
        // A peer that sends more than a line before it has got a response doesn't speak this protocol.
        if (this.#unread.length > lineBytesMax) return behind.destroy();
        this.#unread = Buffer.concat([this.#unread, bytes]);
        this.#wake();
      },
      drain: () => this.#handlers?.drain?.(),
      end: () => (this.#handlers?.end === undefined ? behind.end() : this.#handlers.end()),
      close: (error) => {
        this.#closed = { error };
        this.#handlers?.close(error);
        this.#wake();
      },
    });
  }

  /** Returns the next line without its newline, or null if the socket closes first. */
  async readLine(): Promise<string | null> {
    while (!this.#unread.includes("\n")) {
      if (this.#closed !== null) return null;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    const end = this.#unread.indexOf("\n");
    const line = this.#unread.toString("utf8", 0, end);
    this.#unread = this.#unread.subarray(end + 1);
    return line;
  }

  writeLine(line: string): void {
    this.write(Buffer.from(`${line}\n`));
  }

  /** The handlers also get what has arrived after the last line. */
  override handle(handlers: SocketHandlers): void {
    queueMicrotask(() => {
      this.#handlers = handlers;
      if (this.#unread.length > 0) handlers.data(this.#unread);
      if (this.#closed !== null) handlers.close(this.#closed.error);
    });
  }
}
