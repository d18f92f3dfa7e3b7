/**
 * Parses one HTTP response (RFC 9112). The body is delivered incrementally, so that endless streams work too. It may be
 * delimited by Content-Length, by chunked encoding, or by closing the connection.
 */
import { GrowableBuffer } from "./growable-buffer.ts";

export interface HttpResponseHead {
  readonly status: number;
  /** Header values by name in lower case. */
  readonly headers: ReadonlyMap<string, string>;
}

/** Callbacks for the parts of a response, called in order. Only the body callback may be called more than once. */
export interface ResponseHandlers {
  onHead(head: HttpResponseHead): void;
  onBody(piece: Uint8Array): void;
  end(): void;
  /** Called if the response is invalid. No further callbacks follow. */
  onError(message: string): void;
}

const headBytesMax = 64 * 1024;
const chunkLineBytesMax = 1024;

/**
 * What the next byte belongs to. `length`: a body of known length; `until end`: a body that ends with the connection.
 */
type ParserState = "head" | "length" | "until end" | "chunk line" | "chunk" | "chunk end" | "trailer" | "over";

export class HttpResponseReader {
  readonly #handlers: ResponseHandlers;
  readonly #bytes = new GrowableBuffer();
  #position: ParserState = "head";
  /** Bytes left of the body or of the chunk. */
  #left = 0;

  constructor(handlers: ResponseHandlers) {
    this.#handlers = handlers;
  }

  push(piece: Uint8Array): void {
    if (this.#position === "over") return;
    this.#bytes.push(piece);
    while (this.#step());
  }

  /** Tells the parser that the connection has closed. */
  onClose(): void {
    if (this.#position === "until end") this.#finish();
    else if (this.#position !== "over") this.#fail("the connection closed before the response was complete");
  }

  /** Parses one element. Returns false if more bytes are needed, or if parsing has finished. */
  #step(): boolean {
    switch (this.#position) {
      case "head":
        return this.#readHead();
      case "length":
      case "until end":
      case "chunk":
        return this.#readBody();
      case "chunk line":
        return this.#readLine((line) => this.#beginChunk(line));
      case "chunk end":
        return this.#readLine((line) => {
          if (line === "") this.#position = "chunk line";
          else this.#fail("a chunk is longer than its size");
        });
      case "trailer":
        return this.#readLine((line) => {
          if (line === "") this.#finish();
        });
      case "over":
        return false;
    }
  }

  #readHead(): boolean {
    const end = this.#bytes.indexOf("\r\n\r\n");
    if (end > headBytesMax || (end < 0 && this.#bytes.length > headBytesMax))
      return this.#fail("the response headers are too long");
    if (end < 0) return false;
    const head = parseHead(this.#bytes.take(end + 4).toString("latin1", 0, end));
    if (head === null) return this.#fail("it is not an HTTP response");
    // After a 1xx status the final response follows.
    if (head.status < 200) return true;
    const { headers } = head;
    const length = headers.get("content-length");
    if (headers.get("transfer-encoding")?.toLowerCase() === "chunked") this.#position = "chunk line";
    else if (length === undefined) this.#position = "until end";
    else if (/^\d{1,15}$/.test(length)) {
      this.#position = "length";
      this.#left = Number(length);
    } else return this.#fail("its length is not a number");
    this.#handlers.onHead(head);
    if (this.#position === "length" && this.#left === 0) this.#finish();
    return true;
  }

  #readBody(): boolean {
    const { length } = this.#bytes;
    if (length === 0) return false;
    const count = this.#position === "until end" ? length : Math.min(length, this.#left);
    const piece = this.#bytes.take(count);
    this.#left -= count;
    this.#handlers.onBody(piece);
    if (this.#left === 0 && this.#position === "length") this.#finish();
    else if (this.#left === 0 && this.#position === "chunk") this.#position = "chunk end";
    return true;
  }

  #readLine(use: (line: string) => void): boolean {
    const end = this.#bytes.indexOf("\r\n");
    if (end > chunkLineBytesMax || (end < 0 && this.#bytes.length > chunkLineBytesMax))
      return this.#fail("a line between chunks is too long");
    if (end < 0) return false;
    use(this.#bytes.take(end + 2).toString("latin1", 0, end));
    return true;
  }

  #beginChunk(line: string): void {
    const [, digits] = /^([0-9a-fA-F]{1,8})[ \t]*(?:;|$)/.exec(line) ?? [];
    if (digits === undefined) {
      this.#fail("a chunk has no size");
      return;
    }
    this.#left = Number.parseInt(digits, 16);
    this.#position = this.#left === 0 ? "trailer" : "chunk";
  }

  #finish(): void {
    this.#position = "over";
    this.#handlers.end();
  }

  #fail(message: string): false {
    this.#position = "over";
    this.#handlers.onError(message);
    return false;
  }
}

function parseHead(text: string): HttpResponseHead | null {
  const [first = "", ...lines] = text.split("\r\n");
  const [, status] = /^HTTP\/1\.[01] (\d{3})(?: |$)/.exec(first) ?? [];
  if (status === undefined) return null;
  const headers = new Map<string, string>();
  for (const line of lines) {
    const [, name, value = ""] = /^([^:\s]+):[ \t]*(.*?)[ \t]*$/.exec(line) ?? [];
    if (name === undefined) return null;
    headers.set(name.toLowerCase(), value);
  }
  return { status: Number(status), headers };
}
