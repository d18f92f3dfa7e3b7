/**
 * One client connection: packets in, replies and events out, in order.
 * A read is answered at once unless an unfinished write of the same connection comes before it; then it waits.
 * Everything that is kept for a client is bounded: a client that reads slowly or floods the server is not read from
 * until it has caught up. Source: NIOServerCnxn, CommitProcessor's ordering rule of ZooKeeper 3.8.
 */
import { FrameDecoder } from "../../../platform/base/index.ts";
import type { Zxid } from "../../../platform/wire/zookeeper/index.ts";
import {
  type Acl,
  errorCode,
  type Id,
  JuteError,
  JuteReader,
  JuteWriter,
  keeperState,
  opCode,
  permission,
  readAuthBody,
  type SessionId,
  specialXid,
} from "../../../platform/wire/zookeeper/index.ts";
import { normalizeAddress, type Socket } from "../../../runtime/index.ts";
import { ConnectionCounters } from "../admin/connection-counters.ts";
import type { ServerStats } from "../admin/server-stats.ts";
import type { ApplyResult } from "../tree/data-tree.ts";
import { checkAcl } from "./auth.ts";
import type { ReadContext } from "./reads.ts";
import { executeRead, hasHeaderOnlyReply, isRead, type Reader } from "./reads.ts";
import { getHeaderError, writeResult } from "./replies.ts";
import { clientWrites, localOwner, type PendingRequest, type RequestClient, type ServerRequest } from "./request.ts";

/** What a client connection needs from its server. */
interface ConnectionOwner extends ReadContext {
  readonly maxBufferBytes: number;
  readonly maxFieldBytes: number;
  readonly skipAcl: boolean;
  readonly stats: ServerStats;
  readonly overloaded: boolean;
  readonly lastZxid: Zxid;
  connect(connection: Connection, body: Buffer): void;
  authenticate(connection: Connection, scheme: string, data: Buffer): readonly Id[] | null;
  handleFourLetterWord(connection: Connection, word: number): boolean;
  submit(request: ServerRequest): void;
  touchConnection(connection: Connection): void;
  recordResponse(type: number, receivedMs: number): number;
  flushSoon(connection: Connection): void;
  onMalformed(connection: Connection, error: JuteError): void;
  logClose(connection: Connection, reason: string): void;
  forget(connection: Connection): void;
}

/** Reading from a connection is paused while it has more pending requests than this. */
const pendingCountMax = 1000;
const pendingBytesMax = 4 * 1024 * 1024;
/** After this many bytes of replies in one turn, they are handed to the socket. */
const outgoingBytesMax = 512 * 1024;
/** A client with more unread events and replies is disconnected. */
const unreadBytesMax = 64 * 1024 * 1024;
/** A larger write buffer is freed after use. */
const keptWriterBytes = 16 * 1024;
/** The header has xid and type. */
const requestHeaderBytes = 8;

export class Connection implements RequestClient, Reader {
  readonly host: ConnectionOwner;
  readonly socket: Socket;
  /** The client's address in its plain form. */
  readonly address: string;
  readonly #frames: FrameDecoder;
  #out = new JuteWriter(0);
  #queue: PendingRequest[] = [];
  #head = 0;
  #pendingBytes = 0;
  #blocked = false;
  #paused = false;
  #flushPending = false;
  #closed = false;
  #isFourLetterWord = false;
  /** `open`: the session is established. While it is `connecting`, nothing is read. */
  state: "new" | "connecting" | "open" = "new";
  sessionId: SessionId = 0n;
  timeoutMs = 0;
  /** True for clients up to 3.3, which neither send nor expect the read-only byte. */
  legacy = false;
  ids: readonly Id[];
  establishedMs: number;
  lastReceivedMs: number;
  /** The tick in which the session was last touched; see `ZooKeeperServer.touchConnection`. */
  touchedTick = -1;
  counters = new ConnectionCounters();

  constructor(host: ConnectionOwner, socket: Socket, nowMs: number) {
    this.host = host;
    this.socket = socket;
    this.#frames = new FrameDecoder(host.maxBufferBytes);
    this.address = normalizeAddress(socket.remoteAddress);
    this.ids = [{ scheme: "ip", id: this.address }];
    this.establishedMs = nowMs;
    this.lastReceivedMs = nowMs;
    socket.handle({
      data: (bytes) => this.#onData(bytes),
      drain: () => this.#onDrain(),
      // Clients that send four-letter words, such as Apache's and `nc`, half-close and then read the response.
      end: () => {
        if (!this.#isFourLetterWord) socket.end();
      },
      close: () => this.#onClose(),
    });
  }

  get closed(): boolean {
    return this.#closed;
  }

  get queuedCount(): number {
    return this.#queue.length - this.#head;
  }

  /** Sends a watch event. */
  deliver(type: number, path: string, acl: readonly Acl[] | null, zxid = -1): void {
    if (this.#closed) return;
    if (acl !== null && !this.host.skipAcl && checkAcl(acl, permission.read, this.ids) !== errorCode.ok) return;
    const start = this.#begin(specialXid.notification, zxid, errorCode.ok);
    this.#out.int(type).int(keeperState.connected).ustring(path);
    this.#finish(start);
    if (this.socket.bufferedBytes > unreadBytesMax) this.close("reads too slowly");
  }

  /** Sends a packet without a reply header, which answers a connect request. */
  sendRecord(write: (writer: JuteWriter) => void): void {
    const start = this.#out.length;
    this.#out.int(0);
    write(this.#out);
    this.#finish(start);
  }

  /** Sends the response to a four-letter word, and then ends the connection. Nothing more is read. */
  sendTextAndEnd(text: string | Promise<string>): void {
    this.state = "connecting";
    this.#isFourLetterWord = true;
    if (typeof text === "string") this.#endWithText(text);
    else
      text.then(
        (ready) => this.#endWithText(ready),
        () => this.close("no answer to a four-letter word"),
      );
  }

  #endWithText(text: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.socket.write(Buffer.from(text, "utf8"));
    this.host.stats.packetsSent++;
    this.#endSocket();
    this.host.forget(this);
  }

  /** Starts processing buffered packets once the session is established. */
  onOpen(): void {
    this.state = "open";
    this.#pump();
  }

  /** Completes a request with its transaction's result, or with `error` if it was rejected. */
  complete(request: ServerRequest, result: ApplyResult | null, error: number): void {
    if (this.#closed) return;
    const pending = request as PendingRequest;
    pending.result = result;
    pending.error = result === null ? error : getHeaderError(result);
    this.#processQueue();
    if (this.#paused) this.#pump();
  }

  flush(): void {
    this.#flushPending = false;
    if (this.#out.length === 0 || this.#closed) return;
    const roomy = this.#out.capacity <= keptWriterBytes;
    const bytes = roomy ? this.#out.flush() : this.#out.take();
    if (!roomy) this.#out = new JuteWriter(0);
    if (!this.socket.write(bytes)) this.#blocked = true;
  }

  /** Flushes the pending output, then closes the connection. */
  end(): void {
    if (this.#closed) return;
    this.flush();
    this.#closed = true;
    this.#endSocket();
    this.host.forget(this);
  }

  /** Ends the socket, but keeps reading and discarding input, or the client's close would never be detected. */
  #endSocket(): void {
    this.socket.end();
    if (this.#paused) this.socket.resume();
  }

  close(reason: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.host.logClose(this, reason);
    this.socket.destroy();
    this.host.forget(this);
  }

  #onClose(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.host.forget(this);
  }

  #onData(bytes: Uint8Array): void {
    if (this.#closed) return;
    this.#frames.push(bytes);
    this.host.touchConnection(this);
    this.#pump();
  }

  #onDrain(): void {
    this.#blocked = false;
    if (this.#closed) return;
    this.#processQueue();
    this.#pump();
  }

  get #full(): boolean {
    return (
      this.#blocked ||
      this.state === "connecting" ||
      this.queuedCount >= pendingCountMax ||
      this.#pendingBytes >= pendingBytesMax ||
      (this.queuedCount > 0 && this.host.overloaded)
    );
  }

  /** Processes packets until the input is empty or too many requests are pending. */
  #pump(): void {
    try {
      while (!this.#closed && !this.#full) {
        if (!this.#readPacket()) break;
      }
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.host.onMalformed(this, error);
      this.close(error.message);
    }
    if (this.#closed) return;
    this.#frames.release();
    const pause = this.#full;
    if (pause !== this.#paused) {
      this.#paused = pause;
      if (pause) this.socket.pause();
      else this.socket.resume();
    }
  }

  #readPacket(): boolean {
    if (this.state === "new") {
      const word = this.#frames.peekInt();
      if (word === null) return false;
      if (this.host.handleFourLetterWord(this, word)) return false;
    }
    const body = this.#frames.next();
    if (this.#frames.fault !== null) throw new JuteError(`Len error: it ${this.#frames.fault}`);
    if (body === null) return false;
    this.counters.packetsReceived++;
    this.host.stats.packetsReceived++;
    this.host.stats.bytesReceived += body.length;
    if (this.state === "new") {
      this.state = "connecting";
      this.host.connect(this, body);
    } else this.#handleRequest(body);
    return true;
  }

  #handleRequest(body: Buffer): void {
    if (body.length < requestHeaderBytes) throw new JuteError("a request without header");
    const xid = body.readInt32BE(0);
    const type = body.readInt32BE(4);
    const idle = this.#head === this.#queue.length;
    if (type === opCode.auth) this.#authenticate(xid, body);
    else if (idle && type === opCode.ping) this.#replyToPing(xid, this.lastReceivedMs);
    else if (idle && isRead(type)) this.#replyToRead(xid, type, body, requestHeaderBytes, this.lastReceivedMs);
    else this.#enqueue(xid, type, body);
  }

  #enqueue(xid: number, type: number, body: Buffer): void {
    const read = isRead(type) || type === opCode.ping;
    const own = Buffer.from(body.subarray(requestHeaderBytes));
    const pending: PendingRequest = {
      sessionId: this.sessionId,
      cxid: xid,
      type,
      body: own,
      ids: this.ids,
      owner: localOwner,
      client: this,
      receivedMs: this.lastReceivedMs,
      isRead: read,
      result: null,
      error: read || clientWrites.has(type) ? null : errorCode.unimplemented,
    };
    this.#queue.push(pending);
    this.#pendingBytes += own.length;
    if (read) return;
    if (pending.error === null) this.host.submit(pending);
    else this.#processQueue();
  }

  /** Responds to the requests at the head of the queue whose results are ready. */
  #processQueue(): void {
    while (this.#head < this.#queue.length && !this.#closed && !this.#blocked) {
      const pending = this.#queue[this.#head]!;
      if (!pending.isRead && pending.error === null) break;
      this.#head++;
      this.#pendingBytes -= pending.body.length;
      if (pending.type === opCode.ping) this.#replyToPing(pending.cxid, pending.receivedMs);
      else if (pending.isRead) this.#replyToRead(pending.cxid, pending.type, pending.body, 0, pending.receivedMs);
      else this.#replyToWrite(pending);
    }
    if (this.#head === this.#queue.length) {
      this.#queue = [];
      this.#head = 0;
    } else if (this.#head >= pendingCountMax) {
      this.#queue.splice(0, this.#head);
      this.#head = 0;
    }
  }

  #replyToPing(xid: number, receivedMs: number): void {
    this.#finish(this.#begin(xid, this.host.lastZxid, errorCode.ok));
    this.recordResponse(opCode.ping, xid, receivedMs);
  }

  #replyToRead(xid: number, type: number, body: Buffer, offset: number, receivedMs: number): void {
    if (hasHeaderOnlyReply(type)) {
      // Run the read before starting the reply, because it may send watch events, which must come first.
      const error = this.#runRead(type, body, offset);
      this.#finish(this.#begin(xid, this.host.lastZxid, error));
      this.recordResponse(type, xid, receivedMs);
      return;
    }
    const start = this.#begin(xid, this.host.lastZxid, errorCode.ok);
    const recordAt = this.#out.length;
    const error = this.#runRead(type, body, offset);
    if (error !== errorCode.ok) {
      this.#out.truncate(recordAt);
      this.#out.patchInt(start + 16, error);
    }
    this.#finish(start);
    this.recordResponse(type, xid, receivedMs);
  }

  #runRead(type: number, body: Buffer, offset: number): number {
    try {
      return executeRead(this.host, type, this, new JuteReader(body, offset, this.host.maxFieldBytes), this.#out);
    } catch (error) {
      if (error instanceof JuteError) return errorCode.marshallingError;
      throw error;
    }
  }

  #replyToWrite(pending: PendingRequest): void {
    const error = pending.error ?? errorCode.systemError;
    const known = clientWrites.has(pending.type);
    const zxid = pending.result?.zxid ?? this.host.lastZxid;
    const start = this.#begin(pending.cxid, known ? zxid : -1, error);
    if (error === errorCode.ok) {
      if (pending.result !== null) writeResult(this.#out, pending.type, pending.result);
      else if (pending.type === opCode.sync) this.#out.raw(pending.body);
    }
    this.#finish(start);
    this.recordResponse(pending.type, pending.cxid, pending.receivedMs);
    // An unknown request type also closes the connection.
    if (pending.type === opCode.closeSession || !known) this.end();
  }

  #authenticate(xid: number, body: Buffer): void {
    const { scheme, data } = readAuthBody(new JuteReader(body, requestHeaderBytes));
    const ids = this.host.authenticate(this, scheme, data);
    const start = this.#begin(xid, 0, ids === null ? errorCode.authFailed : errorCode.ok);
    this.#finish(start);
    if (ids === null) {
      this.end();
      return;
    }
    const fresh = ids.filter((id) => !this.ids.some((known) => known.scheme === id.scheme && known.id === id.id));
    this.ids = [...this.ids, ...fresh];
  }

  /** Writes the frame's length (which `#finish` corrects) and the reply header. Returns where the frame starts. */
  #begin(xid: number, zxid: number, error: number): number {
    const start = this.#out.length;
    this.#out.int(0).int(xid).number(zxid).int(error);
    return start;
  }

  #finish(start: number): void {
    const bytes = this.#out.length - start - 4;
    this.#out.patchInt(start, bytes);
    this.counters.packetsSent++;
    this.host.stats.recordResponse(bytes);
    if (this.#out.length >= outgoingBytesMax) this.flush();
    else if (!this.#flushPending) {
      this.#flushPending = true;
      this.host.flushSoon(this);
    }
  }

  /** Counts an answered request. */
  recordResponse(type: number, xid: number, receivedMs: number): void {
    this.counters.recordResponse(type, xid, this.host.lastZxid, this.host.recordResponse(type, receivedMs));
  }
}
