/**
 * Parses a byte stream into requests (RFC 9112). Parsing is strict to prevent request smuggling: lines must end in
 * CRLF, and the body's length must be specified only once.
 */
import { GrowableBuffer } from "./growable-buffer.ts";

export interface HttpRequest {
  readonly method: string;
  /** Path and query as they were sent, percent-encoded. */
  readonly target: string;
  /** Header values by name in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  readonly body: Uint8Array;
  /** True means that the connection stays open after the response. */
  readonly keepsAlive: boolean;
  /** The server adds its socket's `isOwner`. */
  readonly isOwner?: boolean;
}

/** What is wrong with a request, and the status to respond with. */
export interface HttpParseFailure {
  readonly status: number;
  readonly message: string;
}

interface Head extends Omit<HttpRequest, "body"> {
  /** The body's length, or null for chunked encoding. */
  readonly length: number | null;
  readonly expectsContinue: boolean;
}

const headBytesMax = 16 * 1024;
const chunkLineBytesMax = 1024;
const lineEnd = "\r\n";

export class HttpRequestReader {
  readonly #bodyBytesMax: number;
  readonly #bytes = new GrowableBuffer();
  /** The request whose body is still coming. */
  #head: Head | null = null;
  #expectsContinue = false;
  /** The position up to which the input has been searched for the end of the headers. */
  #searched = 0;
  #chunks: Buffer[] = [];
  #chunkBytes = 0;
  /** True means that the body has ended, and trailer lines follow, which are ignored. */
  #isInTrailer = false;
  #fault: HttpParseFailure | null = null;

  constructor(bodyBytesMax: number) {
    this.#bodyBytesMax = bodyBytesMax;
  }

  /** The bytes of requests that were not returned yet. */
  get heldBytes(): number {
    return this.#bytes.length + this.#chunkBytes;
  }

  get isInRequest(): boolean {
    return this.#head !== null || this.#bytes.length > 0;
  }

  push(piece: Uint8Array): void {
    if (this.#fault === null) this.#bytes.push(piece);
  }

  /** Returns the next request, `continue` if the client expects 100 Continue, or null if more bytes are needed. */
  read(): HttpRequest | HttpParseFailure | "continue" | null {
    if (this.#fault !== null) return this.#fault;
    const read = this.#read();
    if (read !== null && typeof read === "object" && "status" in read) this.#fault = read;
    return read;
  }

  #read(): HttpRequest | HttpParseFailure | "continue" | null {
    const head = this.#head ?? this.#readHead();
    if (head === null || "status" in head) return head;
    this.#head = head;
    const { length } = head;
    if (length !== null && length > this.#bodyBytesMax) return this.#tooLongError(`${length}`);
    if (head.expectsContinue && !this.#expectsContinue && this.#bytes.length === 0) {
      this.#expectsContinue = true;
      return "continue";
    }
    if (length !== null && this.#bytes.length < length) return null;
    const body = length === null ? this.#readChunks() : this.#bytes.take(length);
    if (body === null || "status" in body) return body;
    this.#head = null;
    this.#expectsContinue = false;
    const { method, target, headers, keepsAlive } = head;
    return { method, target, headers, keepsAlive, body };
  }

  #readHead(): Head | HttpParseFailure | null {
    // An extra line end after a body is ignored.
    while (this.#searched === 0 && this.#bytes.indexOf(lineEnd) === 0) this.#bytes.take(lineEnd.length);
    const end = this.#bytes.indexOf("\r\n\r\n", this.#searched);
    if (end < 0 ? this.#bytes.length > headBytesMax : end > headBytesMax)
      return { status: 431, message: `the request headers exceed ${headBytesMax} bytes` };
    if (end < 0) {
      this.#searched = Math.max(0, this.#bytes.length - 3);
      return null;
    }
    this.#searched = 0;
    return parseHead(this.#bytes.take(end + 4).toString("latin1", 0, end));
  }

  #readChunks(): Buffer | HttpParseFailure | null {
    for (;;) {
      const end = this.#bytes.indexOf(lineEnd);
      if (end < 0 && this.#bytes.length > chunkLineBytesMax) return badRequestError("a chunk has no size");
      if (end < 0) return null;
      if (this.#isInTrailer) {
        if (end > headBytesMax) return badRequestError("the trailer is too long");
        this.#bytes.take(end + lineEnd.length);
        if (end > 0) continue;
        return this.#endOfChunks();
      }
      const [, digits] = /^([0-9a-fA-F]{1,8})[ \t]*(?:;|$)/.exec(this.#peekLine(end)) ?? [];
      if (digits === undefined) return badRequestError("a chunk has no size");
      const size = Number.parseInt(digits, 16);
      if (this.#chunkBytes + size > this.#bodyBytesMax)
        return this.#tooLongError(`at least ${this.#chunkBytes + size}`);
      if (size === 0) {
        this.#bytes.take(end + lineEnd.length);
        this.#isInTrailer = true;
        continue;
      }
      if (this.#bytes.length < end + size + 2 * lineEnd.length) return null;
      this.#bytes.take(end + lineEnd.length);
      this.#chunks.push(this.#bytes.take(size));
      this.#chunkBytes += size;
      if (this.#bytes.take(lineEnd.length).toString("latin1") !== lineEnd)
        return badRequestError("a chunk is longer than its size");
    }
  }

  #peekLine(end: number): string {
    return this.#bytes.readText(Math.min(end, chunkLineBytesMax));
  }

  #endOfChunks(): Buffer {
    const body = Buffer.concat(this.#chunks, this.#chunkBytes);
    this.#chunks = [];
    this.#chunkBytes = 0;
    this.#isInTrailer = false;
    return body;
  }

  #tooLongError(size: string): HttpParseFailure {
    return { status: 413, message: `the body is ${size} bytes, but the limit is ${this.#bodyBytesMax}` };
  }
}

function parseHead(text: string): Head | HttpParseFailure {
  const [first = "", ...lines] = text.split(lineEnd);
  const [, method = "", target = "", major, minor] = /^([A-Z]+) ([!-~]+) HTTP\/(\d)\.(\d)$/.exec(first) ?? [];
  if (major === undefined) return badRequestError("the first line is not an HTTP request");
  if (major !== "1") return { status: 505, message: "only HTTP/1 is supported" };
  const headers = new Map<string, string>();
  for (const line of lines) {
    const [, name, value = ""] = /^([!#$%&'*+.^_`|~0-9A-Za-z-]+):[ \t]*(.*?)[ \t]*$/.exec(line) ?? [];
    if (name === undefined) return badRequestError("a header has no name");
    const key = name.toLowerCase();
    const before = headers.get(key);
    if (before !== undefined && key === "content-length" && before !== value)
      return badRequestError("the body length is specified twice");
    headers.set(key, before === undefined || key === "content-length" ? value : `${before}, ${value}`);
  }
  const length = parseBodyLength(headers);
  if (typeof length === "object" && length !== null) return length;
  const connection = (headers.get("connection") ?? "").toLowerCase();
  const keepsAlive = minor === "0" ? false : !connection.split(/[ ,]+/).includes("close");
  const expectsContinue = minor !== "0" && (headers.get("expect") ?? "").toLowerCase() === "100-continue";
  return { method, target, headers, keepsAlive, length, expectsContinue };
}

function parseBodyLength(headers: ReadonlyMap<string, string>): number | null | HttpParseFailure {
  const coding = headers.get("transfer-encoding")?.toLowerCase();
  const length = headers.get("content-length");
  if (coding === undefined) {
    if (length === undefined) return 0;
    return /^\d{1,15}$/.test(length) ? Number(length) : badRequestError("the length is not a number");
  }
  if (length !== undefined) return badRequestError("the body length is specified twice");
  return coding === "chunked" ? null : { status: 501, message: `${coding} is not a supported transfer coding` };
}

function badRequestError(message: string): HttpParseFailure {
  return { status: 400, message };
}
