/**
 * The connection of one HTTP client. Requests are answered one after the other; the next is read when
 * the last is answered.
 */

import {
  encodeHttpHead,
  encodeHttpResponse,
  type HttpParseFailure,
  type HttpRequest,
  HttpRequestReader,
  httpContinue,
} from "../../platform/wire/http/index.ts";
import { type Socket, TableConnection } from "../../runtime/index.ts";
import type { Server } from "./server.ts";

export interface HttpResponse {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** An endless answer. It goes on until the client leaves, or no longer reads. */
export interface HttpStream {
  readonly status: number;
  readonly contentType: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Begins the answer. The returned function runs when the client has left. */
  readonly begin: (write: (text: string) => void) => () => void;
}

/** An answer whose bytes are read while it is sent, so only a part of it is in memory. */
export interface HttpBytes {
  readonly status: number;
  readonly contentType: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly length: number;
  /** Returns at most `max` bytes from `position` on; none at the end. */
  readonly read: (position: number, max: number) => Promise<Uint8Array>;
  /** Called once, at the end or when the client has left. */
  readonly close: () => void;
}

/**
 * Answers once, now or later. The returned function runs when the client ends its side before the answer.
 * The request then gets no answer, since a client that only reads looks the same as one that has left.
 * Null means that the request is answered anyway.
 */
export type HttpHandler = (
  request: HttpRequest,
  answer: (answer: HttpResponse | HttpStream | HttpBytes) => void,
) => (() => void) | null;

/** The number of checks within which a request must be complete, an answer read, and the next request begun. */
export const timeoutTicks = 6;
/** While a request is being answered, this much is still read: the end of a stream shows only when it is read. */
const readAheadBytes = 64 * 1024;
/** A file is sent in pieces of this size. */
const chunkBytes = 64 * 1024;
/** A stream is ended when its client has this much unread. The client may come back and ask for what it missed. */
const unreadBytesMax = 4 * 1024 * 1024;

export class HttpConnection extends TableConnection {
  readonly #server: Server;
  #reader: HttpRequestReader;
  /** Called when the client of the open request leaves. Null means that no request is open. */
  #clientGone: (() => void) | null = null;
  /** Continues an answer that is sent in pieces. */
  #sendOn: (() => void) | null = null;
  #isPumping = false;
  /** True means that nothing more is read, since all clients together have too much unfinished. */
  #isStarved = false;
  /** True means that the client has ended its side. */
  #hasEnded = false;
  /** The tick since which the connection waits for its client, and how much was unsent then. */
  #tick: number;
  #unsentBytes = 0;

  constructor(server: Server, socket: Socket) {
    super(server.connections, socket);
    this.#server = server;
    this.#reader = new HttpRequestReader(server.bodyBytesMax);
    this.#tick = this.table.tick;
  }

  get isIdle(): boolean {
    return this.#clientGone === null;
  }

  /** True means that an answer is on its way, and the client has not ended its side. */
  get #isWaited(): boolean {
    return this.#clientGone !== null && !this.#hasEnded;
  }

  /** Called at the server's regular checks; closes a connection whose client does nothing. */
  checkIdle(): void {
    const { tick } = this.table;
    const unsentBytes = this.socket.bufferedBytes;
    const isMoving = this.isOver ? unsentBytes < this.#unsentBytes : this.#isWaited && unsentBytes === 0;
    if (unsentBytes < this.#unsentBytes) this.lastReceivedTick = tick;
    if (isMoving || this.#isStarved || unsentBytes < this.#unsentBytes) this.#tick = tick;
    this.#unsentBytes = unsentBytes;
    if (tick - this.#tick <= timeoutTicks) return;
    if (this.isOver || unsentBytes > 0) this.destroy();
    else if (this.#reader.isInRequest) this.refuse({ status: 408, message: "the request did not end" });
    else this.end();
  }

  refuse({ status, message }: HttpParseFailure): void {
    this.#write(errorResponse(status, message), false);
    this.end();
  }

  /** The client sends no more, but may still read its answer, within the usual time. */
  protected onClientEnd(): void {
    if (this.#clientGone !== ignoreDisconnect) this.end();
    else this.#hasEnded = true;
  }

  protected onDrain(): void {
    this.#sendOn?.();
  }

  protected onClose(): void {
    this.#tick = this.table.tick;
    // The socket may live on for a while, but the bytes it has received need not.
    this.#reader = closedReader;
    const gone = this.#clientGone;
    this.#clientGone = null;
    gone?.();
    this.#sendOn?.();
  }

  protected onData(bytes: Uint8Array): void {
    if (!this.#reader.isInRequest) this.#tick = this.table.tick;
    this.#reader.push(bytes);
    this.#pump();
  }

  /** Also called when the server has room for unfinished requests again. */
  resume(): void {
    this.#pump();
  }

  #pump(): void {
    if (this.#isPumping || this.isOver) return;
    this.#isPumping = true;
    while (!this.isOver && this.#clientGone === null) {
      const read = this.#reader.read();
      if (read === null) break;
      if (read === "continue") this.socket.write(httpContinue);
      else if ("status" in read) this.refuse(read);
      else this.#run(read);
    }
    this.#isPumping = false;
    if (!this.isOver) this.#updateFlowControl();
  }

  /** Runs after all requests that could be answered. Counts the rest, and stops reading while there is enough to do. */
  #updateFlowControl(): void {
    const { unfinished } = this.table;
    const left = this.#reader.heldBytes;
    unfinished.update(this, left);
    const isBusy = this.#clientGone !== null;
    this.#isStarved = !isBusy && left > 0 && !unfinished.mayFinish(this);
    if (this.#isStarved) unfinished.resumeLater(this);
    if (isBusy) unfinished.yieldPriority(this);
    this.pause(this.#isStarved || (isBusy && left > readAheadBytes));
  }

  #run(request: HttpRequest): void {
    const refused = this.#server.checkRequest(request);
    if (refused !== null) {
      this.#onResponse(refused, request.keepsAlive);
      return;
    }
    let isAnswered = false;
    this.#clientGone = ignoreDisconnect;
    const gone = this.#server.handler(request, (answer) => {
      if (isAnswered || this.isOver) {
        if ("close" in answer) answer.close();
        return;
      }
      isAnswered = true;
      this.#onResponse(answer, request.keepsAlive);
    });
    if (!isAnswered) this.#clientGone = gone ?? ignoreDisconnect;
  }

  #onResponse(answer: HttpResponse | HttpStream | HttpBytes, keepsAlive: boolean): void {
    this.#clientGone = null;
    this.#tick = this.table.tick;
    if ("begin" in answer) {
      if (this.#hasEnded) this.end();
      else this.#stream(answer);
      return;
    }
    if ("read" in answer) {
      void this.#send(answer, keepsAlive);
      return;
    }
    this.#write(answer, keepsAlive);
    this.#next(keepsAlive);
  }

  #next(keepsAlive: boolean): void {
    if (keepsAlive) this.#pump();
    if (!keepsAlive || (this.#hasEnded && this.#clientGone === null)) this.end();
  }

  async #send({ read, close, length, ...head }: HttpBytes, keepsAlive: boolean): Promise<void> {
    this.#clientGone = ignoreDisconnect;
    const headers = { ...this.#server.headers, ...head.headers, "Content-Length": `${length}` };
    this.socket.write(encodeHttpHead({ ...head, headers, keepsAlive }));
    let sent = 0;
    try {
      while (sent < length && !this.isOver) {
        const piece = await read(sent, Math.min(chunkBytes, length - sent));
        if (piece.length === 0) break;
        sent += piece.length;
        if (!this.isOver && !this.socket.write(piece)) await this.#waitForDrain();
      }
    } catch {
      // The client notices the missing part by the length.
    }
    close();
    if (this.isOver) return;
    this.#clientGone = null;
    this.#tick = this.table.tick;
    if (sent < length) this.destroy();
    else this.#next(keepsAlive);
  }

  /** Resolves when the socket has sent its buffer, or the client has left. */
  #waitForDrain(): Promise<void> {
    return new Promise((resolve) => {
      this.#sendOn = () => {
        this.#sendOn = null;
        resolve();
      };
      if (this.isOver) this.#sendOn();
    });
  }

  #stream({ begin, ...head }: HttpStream): void {
    this.socket.write(encodeHttpHead({ ...head, headers: { ...this.#server.headers, ...head.headers } }));
    this.#clientGone = begin((text) => {
      if (this.isOver) return;
      this.socket.write(Buffer.from(text));
      if (this.socket.bufferedBytes > unreadBytesMax) this.destroy();
    });
  }

  #write(answer: HttpResponse, keepsAlive: boolean): void {
    const headers = { ...this.#server.headers, ...answer.headers };
    this.socket.write(encodeHttpResponse({ ...answer, headers, keepsAlive }));
  }
}

/** Returns an error like Storm's: JSON with two texts. */
export function errorResponse(status: number, errorMessage: string, error = "Bad request"): HttpResponse {
  return { status, contentType: "application/json", body: JSON.stringify({ error, errorMessage }) };
}

/** Used when a request is answered even though its client has left. */
const ignoreDisconnect = (): void => {};
/** Ended connections share this reader; it reads nothing. */
const closedReader = new HttpRequestReader(0);
