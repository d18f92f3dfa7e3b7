/** The server side of an HTTP connection. Requests are handled one at a time, in order. */

import {
  encodeHttpHead,
  encodeHttpResponse,
  type HttpParseFailure,
  type HttpRequest,
  HttpRequestReader,
  httpContinue,
} from "../../platform/wire/http/index.ts";
import type { ConnectionTable } from "../../runtime/index.ts";
import { type Socket, TableConnection } from "../../runtime/index.ts";

/** What a connection needs from its server. */
interface ConnectionOwner {
  readonly connections: ConnectionTable;
  readonly bodyBytesMax: number;
  readonly handler: HttpHandler;
  readonly headers: Readonly<Record<string, string>>;
  checkRequest(request: HttpRequest): HttpResponse | null;
}

export interface HttpResponse {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** A streaming response, which continues until the client disconnects or stops reading. */
export interface HttpStream {
  readonly status: number;
  readonly contentType: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Starts the response. The returned function is called when the client disconnects. */
  readonly begin: (write: (text: string) => void) => () => void;
}

/** A response whose body is read in chunks while it is sent, so that it is never fully in memory. */
export interface HttpBytes {
  readonly status: number;
  readonly contentType: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly length: number;
  /** Returns at most `max` bytes from `position` on; none at the end. */
  readonly read: (position: number, max: number) => Promise<Uint8Array>;
  /** Called once, when the response is complete or the client disconnects. */
  readonly close: () => void;
}

/**
 * Handles a request and responds once, synchronously or later. May return a cancel function, which is called if the
 * client closes its side first. No response is sent then, because a half-close looks like a disconnect. If the handler
 * returns null, the response is sent regardless.
 */
export type HttpHandler = (
  request: HttpRequest,
  answer: (answer: HttpResponse | HttpStream | HttpBytes) => void,
) => (() => void) | null;

/** A client times out after this many idle checks, whether it is sending a request, reading a response, or idle. */
export const timeoutTicks = 6;
/** How much is read ahead while a request is being handled, because a disconnect is detected only by reading. */
const readAheadBytes = 64 * 1024;
/** A file is sent in pieces of this size. */
const chunkBytes = 64 * 1024;
/** A stream is closed when the client falls this far behind. The client can reconnect and request what it missed. */
const unreadBytesMax = 4 * 1024 * 1024;

export class HttpConnection extends TableConnection {
  readonly #server: ConnectionOwner;
  #reader: HttpRequestReader;
  /** Called if the client disconnects during the current request. Null if no request is in progress. */
  #clientGone: (() => void) | null = null;
  /** Resumes a response that is being sent in chunks. */
  #sendOn: (() => void) | null = null;
  #isPumping = false;
  /** True while reading is paused because the server's budget for incomplete requests is exhausted. */
  #isStarved = false;
  /** True if the client has half-closed the connection. */
  #hasEnded = false;
  /** The tick at which the connection started waiting for the client. */
  #tick: number;
  #unsentBytes = 0;

  constructor(server: ConnectionOwner, socket: Socket) {
    super(server.connections, socket);
    this.#server = server;
    this.#reader = new HttpRequestReader(server.bodyBytesMax);
    this.#tick = this.table.tick;
  }

  get isIdle(): boolean {
    return this.#clientGone === null;
  }

  /** True if a response is pending and the client has not closed its side. */
  get #isWaited(): boolean {
    return this.#clientGone !== null && !this.#hasEnded;
  }

  /** Closes the connection if the client has been idle for too long. The server calls this periodically. */
  checkIdle(): void {
    const { tick } = this.table;
    const unsentBytes = this.socket.bufferedBytes;
    const isMoving = this.isOver ? unsentBytes < this.#unsentBytes : this.#isWaited && unsentBytes === 0;
    if (unsentBytes < this.#unsentBytes) this.lastReceivedTick = tick;
    if (isMoving || this.#isStarved || unsentBytes < this.#unsentBytes) this.#tick = tick;
    this.#unsentBytes = unsentBytes;
    if (tick - this.#tick <= timeoutTicks) return;
    if (this.isOver || unsentBytes > 0) this.destroy();
    else if (this.#reader.isInRequest) this.refuse({ status: 408, message: "the request is incomplete" });
    else this.end();
  }

  refuse({ status, message }: HttpParseFailure): void {
    this.#write(errorResponse(status, message), false);
    this.end();
  }

  /** Handles a half-close. The client may still read its response within the normal timeout. */
  protected onClientEnd(): void {
    if (this.#clientGone !== ignoreDisconnect) this.end();
    else this.#hasEnded = true;
  }

  protected onDrain(): void {
    this.#sendOn?.();
  }

  protected onClose(): void {
    this.#tick = this.table.tick;
    // Release the buffered input now, because the socket may stay open for a while.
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

  /** Resumes processing. Also called when the budget for incomplete requests has room again. */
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

  /** Accounts for the input still buffered after handling requests, and pauses reading while too much is pending. */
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
    const gone = this.#server.handler({ ...request, isOwner: this.socket.isOwner === true }, (answer) => {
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
      // The client detects the truncation from Content-Length.
    }
    close();
    if (this.isOver) return;
    this.#clientGone = null;
    this.#tick = this.table.tick;
    if (sent < length) this.destroy();
    else this.#next(keepsAlive);
  }

  /** Resolves when the socket has sent its buffer, or the client has disconnected. */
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

/** Returns an error response in Storm's format: JSON with `error` and `errorMessage`. */
export function errorResponse(status: number, errorMessage: string, error = "Bad request"): HttpResponse {
  return { status, contentType: "application/json", body: JSON.stringify({ error, errorMessage }) };
}

/** The disconnect handler for requests that are completed even if the client disconnects. */
const ignoreDisconnect = (): void => {};
/** A placeholder reader for closed connections, which accepts no data. */
const closedReader = new HttpRequestReader(0);
