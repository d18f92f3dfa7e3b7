/** Parses a text stream into server-sent events. Source: HTML standard, "Server-sent events", 9.2.6. */

interface ServerSentEvent {
  /** The last event id that the stream has sent, or an empty string. */
  readonly id: string;
  readonly event: string;
  readonly data: string;
}

export interface EventHandlers {
  onEvent(event: ServerSentEvent): void;
  /** Receives the reconnection delay that the server requests. */
  retry(delayMs: number): void;
}

export class EventParser {
  readonly #handlers: EventHandlers;
  readonly #decoder = new TextDecoder();
  /** The start of a line that has no end yet. */
  #rest = "";
  #id = "";
  #event = "";
  #data: string[] = [];

  constructor(handlers: EventHandlers) {
    this.#handlers = handlers;
  }

  /** The number of characters of the incomplete event. */
  get heldLength(): number {
    return this.#data.reduce((sum, line) => sum + line.length, this.#rest.length);
  }

  push(piece: Uint8Array): void {
    const text = this.#rest + this.#decoder.decode(piece, { stream: true });
    // The chunk may end between CR and LF.
    const complete = text.endsWith("\r") ? text.slice(0, -1) : text;
    const lines = complete.split(/\r\n|\n|\r/);
    this.#rest = (lines.pop() ?? "") + text.slice(complete.length);
    for (const line of lines) this.#parseLine(line);
  }

  #parseLine(line: string): void {
    if (line === "") {
      this.#dispatch();
      return;
    }
    const colon = line.indexOf(":");
    const name = colon < 0 ? line : line.slice(0, colon);
    const value = colon < 0 ? "" : line.slice(colon + 1).replace(/^ /, "");
    if (name === "data") this.#data.push(value);
    else if (name === "event") this.#event = value;
    else if (name === "id" && !value.includes("\0")) this.#id = value;
    else if (name === "retry" && /^\d{1,9}$/.test(value)) this.#handlers.retry(Number(value));
  }

  #dispatch(): void {
    const event = this.#event;
    const data = this.#data;
    this.#event = "";
    this.#data = [];
    if (data.length > 0)
      this.#handlers.onEvent({ id: this.#id, event: event === "" ? "message" : event, data: data.join("\n") });
  }
}
