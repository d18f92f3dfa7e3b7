/**
 * The server side of a Thrift connection. Each response is sent as soon as it is ready, so a slow call does not block
 * others. Calls with the same sequence id (as from Python and C++ clients) run one at a time, as in Storm's server,
 * because the client could not tell their responses apart.
 */

import { FrameDecoder, getErrorMessage } from "../../platform/base/index.ts";
import type { ThriftReader, ThriftWriter } from "../../platform/wire/thrift/index.ts";
import {
  type ApplicationExceptionKind,
  type MessageHead,
  type Method,
  messageType,
  readMessageHead,
  writeApplicationException,
  writeMessageHead,
} from "../../platform/wire/thrift/index.ts";
import type { ConnectionTable } from "../../runtime/index.ts";
import { type Socket, TableConnection } from "../../runtime/index.ts";
import { type IncomingCall, ReceivedCall } from "./incoming-call.ts";
import type { ServerLimits } from "./server-limits.ts";

/** What a connection needs from its server. */
interface ConnectionOwner {
  readonly connections: ConnectionTable;
  readonly limits: ServerLimits;
  readonly entries: ReadonlyMap<string, MethodEntry>;
  readonly reader: ThriftReader;
  readonly writer: ThriftWriter;
  readonly isOverloaded: boolean;
  addHeldBytes(bytes: number): void;
  onHandlerError(method: string, error: unknown): void;
  flushSoon(connection: ServerConnection): void;
}

export interface MethodEntry {
  readonly method: Method<unknown, unknown>;
  readonly handler: (args: unknown, call: IncomingCall) => unknown;
}

/** The number of idle checks within `stallMs`. */
export const stallTicks = 6;
/** How much is read ahead while calls are queued, because a disconnect is detected only by reading. */
const readAheadBytes = 64 * 1024;
const frameHeadBytes = 4;
/** A larger write buffer is freed after use. */
const keptWriterBytes = 256 * 1024;

export class ServerConnection extends TableConnection {
  isRefused = false;
  readonly #server: ConnectionOwner;
  readonly #frames: FrameDecoder;
  readonly #calls = new Map<number, ReceivedCall>();
  #out: Buffer[] = [];
  #outBytes = 0;
  #isPumping = false;
  #isFlushPending = false;
  /** True while new calls must wait for a pending call to complete. */
  #isWaiting = false;
  /** True means that the socket's buffer is full. */
  #isBlocked = false;
  /** True means that the next call has the same sequence id as a pending call. */
  #isHeldBack = false;
  /** The tick at which the current incomplete frame began, or −1 if there is none. */
  #frameTick = -1;
  #unreadTick = -1;
  #unreadBytes = 0;
  /** The tick at which the client half-closed the connection, or −1. */
  #endTick = -1;
  /** The tick in which the connection ended. */
  #overTick = 0;
  #goneListeners: (() => void)[] = [];

  constructor(server: ConnectionOwner, socket: Socket) {
    super(server.connections, socket);
    this.#server = server;
    this.#frames = new FrameDecoder(server.limits.maxFrameBytes);
  }

  onGone(listener: () => void): void {
    if (this.isOver) listener();
    else this.#goneListeners.push(listener);
  }

  get isIdle(): boolean {
    return this.#calls.size === 0;
  }

  /** Writes the completed responses. */
  flush(): void {
    this.#isFlushPending = false;
    const out = this.#out;
    if (out.length === 0 || this.isOver) return;
    const bytes = out.length === 1 ? out[0]! : Buffer.concat(out, this.#outBytes);
    this.#out = [];
    this.#outBytes = 0;
    if (this.socket.write(bytes)) return;
    this.#isBlocked = true;
    if (this.#unreadTick < 0) this.#unreadTick = this.table.tick;
    this.#unreadBytes = this.socket.bufferedBytes;
  }

  /**
   * Handles a half-close. Responses are still sent for `stallMs`, but `onClientGone` listeners fire now, because a
   * half-close looks like a disconnect.
   */
  protected onClientEnd(): void {
    this.#endTick = this.table.tick;
    if (this.#goneListeners.length > 0) this.end();
    for (const call of this.#calls.values()) if (call.notifyClientGone()) this.#finishCall(call);
    this.#endIfIdle();
  }

  #endIfIdle(): void {
    if (this.#endTick >= 0 && this.#calls.size === 0 && !this.#isWaiting) this.end();
  }

  /** Resumes reading when the server's buffer budget has room again. */
  resume(): void {
    this.#pump();
  }

  /** Closes the connection if it has stalled. The server calls this periodically. */
  checkIdle(): void {
    const { tick } = this.table;
    if (this.isOver) {
      if (tick - this.#overTick > stallTicks) this.socket.destroy();
      return;
    }
    if (this.#endTick >= 0 && tick - this.#endTick > stallTicks) {
      this.end();
      return;
    }
    if (this.#frameTick >= 0 && tick - this.#frameTick > stallTicks) {
      this.close("began a frame and did not finish it");
      return;
    }
    if (this.#unreadTick < 0) return;
    const unread = this.socket.bufferedBytes;
    if (unread < this.#unreadBytes) {
      this.#unreadBytes = unread;
      this.#unreadTick = tick;
    } else if (tick - this.#unreadTick > stallTicks) this.close("does not read its responses");
  }

  override end(): void {
    if (this.isOver) return;
    this.flush();
    super.end();
  }

  /** Closes at once, and logs why. */
  close(reason: string): void {
    if (this.isOver) return;
    this.isRefused = true;
    this.table.logClose(this, `it ${reason}`);
    this.destroy();
  }

  protected onClose(): void {
    this.#overTick = this.table.tick;
    this.#out = [];
    for (const call of this.#calls.values()) {
      this.#server.addHeldBytes(-call.bytes);
      call.notifyClientGone();
    }
    this.#calls.clear();
    const listeners = this.#goneListeners;
    this.#goneListeners = [];
    for (const listener of listeners) listener();
  }

  protected onData(bytes: Uint8Array): void {
    this.#frames.push(bytes);
    this.#pump();
  }

  protected onDrain(): void {
    this.#isBlocked = false;
    this.#unreadTick = -1;
    this.#pump();
  }

  /** True if no more calls may be read until a pending call completes. */
  get #isFull(): boolean {
    const { limits, isOverloaded } = this.#server;
    return this.#isBlocked || isOverloaded || this.#calls.size >= limits.callsPerConnectionMax;
  }

  #pump(): void {
    if (this.#isPumping || this.isOver) return;
    this.#isPumping = true;
    this.#isHeldBack = false;
    const frames = this.#frames;
    while (!this.isOver && !this.#isHeldBack && !this.#isFull && frames.find()) {
      this.#frameTick = -1;
      this.#handleFrame();
    }
    this.#isPumping = false;
    this.#server.reader.reset();
    if (this.isOver) return;
    if (frames.fault !== null) {
      this.flush();
      this.close(frames.fault);
      return;
    }
    frames.release();
    this.flush();
    this.#updateFlowControl();
    this.#endIfIdle();
  }

  /** Accounts for the input still buffered after dispatching calls, and pauses reading while too much is pending. */
  #updateFlowControl(): void {
    const { unfinished } = this.table;
    const left = this.#frames.heldBytes;
    unfinished.update(this, left);
    const isBusy = this.#isFull || this.#isHeldBack;
    const isStarved = this.#server.isOverloaded || (!isBusy && left > 0 && !unfinished.mayFinish(this));
    if (isStarved) unfinished.resumeLater(this);
    if (isBusy) unfinished.yieldPriority(this);
    this.#isWaiting = isBusy || isStarved;
    if (this.#isWaiting || left === 0) this.#frameTick = -1;
    else if (this.#frameTick < 0) this.#frameTick = this.table.tick;
    this.pause(this.#isWaiting && left > readAheadBytes);
  }

  #handleFrame(): void {
    const frames = this.#frames;
    const { reader } = this.#server;
    reader.reset(frames.bytes, frames.start, frames.end);
    let head: MessageHead;
    try {
      head = readMessageHead(reader);
    } catch (error) {
      this.close(`sent no Thrift message (${getErrorMessage(error)})`);
      return;
    }
    if (this.#calls.has(head.sequenceId)) {
      this.#isHeldBack = true;
      return;
    }
    const bytes = frames.end - frames.start;
    frames.take();
    this.#run(head, bytes);
  }

  #run(head: MessageHead, bytes: number): void {
    if (head.type !== messageType.call && head.type !== messageType.oneway) {
      this.#refuse(head, "INVALID_MESSAGE_TYPE", `Invalid message type: ${head.type}`);
      return;
    }
    const entry = this.#server.entries.get(head.name);
    if (entry === undefined) {
      this.#refuse(head, "UNKNOWN_METHOD", `Invalid method name: '${head.name}'`);
      return;
    }
    let args: unknown;
    try {
      args = entry.method.args.read(this.#server.reader);
    } catch (error) {
      this.#refuse(head, "PROTOCOL_ERROR", getErrorMessage(error));
      return;
    }
    const call = new ReceivedCall(this, entry.method, head, bytes);
    try {
      const result = entry.handler(args, call);
      if (isThenable(result)) this.#await(call, result);
      else this.#reply(entry.method, head, result);
    } catch (error) {
      this.#replyError(entry.method, head, error);
    }
  }

  #await(call: ReceivedCall, result: PromiseLike<unknown>): void {
    this.#calls.set(call.head.sequenceId, call);
    this.#server.addHeldBytes(call.bytes);
    result.then(
      (value) => {
        this.#reply(call.method, call.head, value);
        this.#finishCall(call);
      },
      (error: unknown) => {
        this.#replyError(call.method, call.head, error);
        this.#finishCall(call);
      },
    );
  }

  #finishCall(call: ReceivedCall): void {
    if (this.isOver || !this.#calls.delete(call.head.sequenceId)) return;
    this.#server.addHeldBytes(-call.bytes);
    if (this.#isWaiting) this.#pump();
    else this.#endIfIdle();
  }

  #reply(method: Method<unknown, unknown>, head: MessageHead, result: unknown): void {
    if (this.isOver || head.type === messageType.oneway) return;
    let frame: Buffer | null;
    try {
      frame = this.#encodeFrame(() => method.writeReply(this.#server.writer, head.sequenceId, result));
    } catch (error) {
      this.#replyError(method, head, error);
      return;
    }
    this.#send(frame);
  }

  #replyError(method: Method<unknown, unknown>, head: MessageHead, error: unknown): void {
    if (this.isOver) return;
    let frame: Buffer | null = null;
    try {
      frame = this.#encodeFrame(() => method.writeException(this.#server.writer, head.sequenceId, error));
    } catch (fault) {
      this.#server.onHandlerError(head.name, fault);
    }
    if (frame !== null) {
      if (head.type !== messageType.oneway) this.#send(frame);
      return;
    }
    this.#server.onHandlerError(head.name, error);
    this.#refuse(head, "INTERNAL_ERROR", `Internal error processing ${head.name}: ${getErrorMessage(error)}`);
  }

  #refuse(head: MessageHead, kind: ApplicationExceptionKind, message: string): void {
    if (head.type === messageType.oneway) return;
    const { writer } = this.#server;
    const frame = this.#encodeFrame(() => {
      writeMessageHead(writer, messageType.exception, head.name, head.sequenceId);
      writeApplicationException(writer, kind, message);
    });
    this.#send(frame);
  }

  /**
   * Frames the output of `write`, or returns null if `write` returns false. Throws `SL-THRIFT-VALUE` for invalid
   * values.
   */
  #encodeFrame(write: () => unknown): Buffer | null {
    const { writer } = this.#server;
    writer.truncate(0);
    writer.i32(0);
    if (write() === false) return null;
    writer.patchI32(0, writer.length - frameHeadBytes);
    return writer.flush(keptWriterBytes);
  }

  #send(frame: Buffer | null): void {
    if (frame === null) return;
    const unread = this.#outBytes + this.socket.bufferedBytes;
    if (unread > this.#server.limits.unsentBytesMax) {
      this.close(`has not read ${unread} bytes of its responses`);
      return;
    }
    this.#out.push(frame);
    this.#outBytes += frame.length;
    if (this.#isPumping || this.#isFlushPending) return;
    this.#isFlushPending = true;
    this.#server.flushSoon(this);
  }
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof value === "object" && value !== null && "then" in value && typeof value.then === "function";
}
