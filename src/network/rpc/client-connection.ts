/**
 * The client side of a Thrift connection. Concurrent calls are matched to responses by sequence id. An unmatched
 * response closes the connection, because the stream can no longer be trusted.
 */

import { FrameDecoder, getErrorMessage, verbatim } from "../../platform/base/index.ts";
import {
  type Method,
  messageType,
  readApplicationException,
  readMessageHead,
  ThriftReader,
  ThriftWriter,
} from "../../platform/wire/thrift/index.ts";
import { notAllowedError, parseRefusal, type Runtime, type Socket, type Timer } from "../../runtime/index.ts";
import { abortedError, busyError, connectionLostError, deadlineError } from "./errors.ts";

export interface ClientLimits {
  /** The default timeout of a call. */
  readonly timeoutMs: number;
  /** The maximum response size. A larger response closes the connection. */
  readonly maxFrameBytes: number;
  /** The maximum number of pending calls. Further calls are rejected. */
  readonly callsMax: number;
}

export interface CallOptions {
  /** Default: the connection's timeout. */
  readonly timeoutMs?: number;
  /** Cancels the call: it rejects immediately, and a late response is dropped. The server is not notified. */
  readonly signal?: AbortSignal;
}

interface OutgoingCall {
  readonly method: Method<unknown, unknown>;
  readonly timeoutMs: number;
  /** When the call times out, on the monotonic clock. */
  readonly dueMs: number;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
}

export class ClientConnection {
  /** The connection's name in errors: `Nimbus at host:port`. */
  readonly #label: string;
  readonly #runtime: Runtime;
  readonly #socket: Socket;
  readonly #limits: ClientLimits;
  readonly #frames: FrameDecoder;
  readonly #reader = new ThriftReader();
  readonly #writer = new ThriftWriter();
  readonly #calls = new Map<number, OutgoingCall>();
  /** The ids of cancelled or timed-out calls, whose responses may still arrive. */
  readonly #abandoned = new Set<number>();
  #sequenceId = 0;
  #isFlushPending = false;
  #timer: Timer | null = null;
  /** When the timer will fire. */
  #timerMs = 0;
  /** Why the connection has ended, or null. */
  #end: string | null = null;
  readonly #closed = Promise.withResolvers<void>();

  constructor(where: string, runtime: Runtime, socket: Socket, limits: ClientLimits) {
    this.#label = where;
    this.#runtime = runtime;
    this.#socket = socket;
    this.#limits = limits;
    this.#frames = new FrameDecoder(limits.maxFrameBytes);
    socket.handle({
      data: (bytes) => this.#onData(bytes),
      end: () => this.#markEnded("the daemon closed it"),
      close: (error) => {
        this.#markEnded(error === undefined ? "the daemon closed it" : getErrorMessage(error));
        this.#closed.resolve();
      },
    });
  }

  get isOpen(): boolean {
    return this.#end === null;
  }

  get waitingCount(): number {
    return this.#calls.size;
  }

  /** Resolves when the socket is closed. */
  get closed(): Promise<void> {
    return this.#closed.promise;
  }

  call(method: Method<unknown, unknown>, args: unknown, options: CallOptions = {}): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const { signal, timeoutMs = this.#limits.timeoutMs } = options;
      const refusal = this.#checkCall(method.name, signal);
      if (refusal !== null) {
        reject(refusal);
        return;
      }
      const id = this.#nextId();
      this.#write(method, id, args);
      const dueMs = this.#runtime.clock.monotonicMs() + timeoutMs;
      const onAbort = (): void =>
        this.#removeCall(id)?.reject(abortedError(this.#label, verbatim(method.name), signal?.reason));
      const settle = (end: (value: unknown) => void) => (value: unknown) => {
        signal?.removeEventListener("abort", onAbort);
        end(value);
      };
      signal?.addEventListener("abort", onAbort, { once: true });
      this.#calls.set(id, { method, timeoutMs, dueMs, resolve: settle(resolve), reject: settle(reject) });
      if (this.#timer === null || dueMs < this.#timerMs) this.#armTimer(dueMs);
    });
  }

  /** Closes the connection. Pending calls reject with `SL-RPC-LOST`. */
  close(reason: string): void {
    this.#markEnded(reason);
  }

  #checkCall(method: string, signal: AbortSignal | undefined): Error | null {
    if (this.#end !== null) return connectionLostError(this.#label, null, this.#end);
    if (signal?.aborted === true) return abortedError(this.#label, verbatim(method), signal.reason);
    const waiting = this.#calls.size + this.#abandoned.size;
    if (waiting >= this.#limits.callsMax)
      return busyError(this.#label, method, {
        en: `${waiting} calls are waiting for responses`,
        zh: `${waiting} 个调用在等待响应`,
      });
    const unsent = this.#socket.bufferedBytes;
    return unsent > unsentBytesMax
      ? busyError(this.#label, method, { en: `${unsent} bytes are waiting to be sent`, zh: `${unsent} 字节在等待发送` })
      : null;
  }

  /** Throws `SL-THRIFT-VALUE` before anything of the call is sent. */
  #write(method: Method<unknown, unknown>, id: number, args: unknown): void {
    const writer = this.#writer;
    const start = writer.length;
    try {
      writer.i32(0);
      method.writeCall(writer, id, args);
    } catch (error) {
      writer.truncate(start);
      throw error;
    }
    writer.patchI32(start, writer.length - start - frameHeadBytes);
    if (this.#isFlushPending) return;
    this.#isFlushPending = true;
    queueMicrotask(() => {
      this.#isFlushPending = false;
      if (this.#end === null && writer.length > 0) this.#socket.write(writer.flush(keptWriterBytes));
    });
  }

  #nextId(): number {
    do this.#sequenceId = this.#sequenceId === sequenceIdMax ? 1 : this.#sequenceId + 1;
    while (this.#calls.has(this.#sequenceId) || this.#abandoned.has(this.#sequenceId));
    return this.#sequenceId;
  }

  #onData(bytes: Uint8Array): void {
    if (this.#end !== null) return;
    const frames = this.#frames;
    frames.push(bytes);
    try {
      while (this.#end === null && frames.find()) {
        this.#reader.reset(frames.bytes, frames.start, frames.end);
        frames.take();
        this.#readResponse();
      }
    } catch (error) {
      this.#markEnded(getErrorMessage(error));
    }
    this.#reader.reset();
    frames.release();
    if (frames.fault !== null) this.#markEnded(`the daemon ${frames.fault}`);
  }

  /** Throws when the connection has become unusable. */
  #readResponse(): void {
    const reader = this.#reader;
    const { type, name, sequenceId } = readMessageHead(reader);
    if (this.#abandoned.delete(sequenceId)) return;
    const call = this.#calls.get(sequenceId);
    if (call === undefined || call.method.name !== name) throw reader.bytesError(`a response to an unknown call`);
    if (type !== messageType.reply && type !== messageType.exception)
      throw reader.bytesError(`unexpected message type ${type}`);
    let result: unknown;
    try {
      if (type === messageType.exception) throw this.#readException();
      result = call.method.readReply(reader);
    } catch (error) {
      this.#calls.delete(sequenceId);
      call.reject(error);
      return;
    }
    this.#calls.delete(sequenceId);
    call.resolve(result);
  }

  /**
   * Reads an exception. An allow list refusal fails all pending calls, because the daemon responds only to the first.
   */
  #readException(): Error {
    const error = readApplicationException(this.#reader);
    const refusal = parseRefusal(error.serverMessage);
    if (refusal === null) return error;
    const notAllowed = notAllowedError(this.#label, refusal);
    for (const call of this.#calls.values()) call.reject(notAllowed);
    this.#markEnded("the daemon rejected this address");
    return notAllowed;
  }

  #removeCall(id: number): OutgoingCall | undefined {
    const call = this.#calls.get(id);
    if (call === undefined) return undefined;
    this.#calls.delete(id);
    this.#abandoned.add(id);
    return call;
  }

  /** Arms the single timer shared by all calls. It fires at the earliest deadline, and is then set for the next. */
  #armTimer(dueMs: number): void {
    this.#timer?.cancel();
    this.#timerMs = dueMs;
    const delayMs = Math.max(0, dueMs - this.#runtime.clock.monotonicMs());
    this.#timer = this.#runtime.timers.after(delayMs, () => this.#expire());
  }

  #expire(): void {
    this.#timer = null;
    const nowMs = this.#runtime.clock.monotonicMs();
    let nextMs = Number.POSITIVE_INFINITY;
    for (const [id, call] of this.#calls) {
      if (call.dueMs > nowMs) nextMs = Math.min(nextMs, call.dueMs);
      else this.#removeCall(id)?.reject(deadlineError(this.#label, call.method.name, call.timeoutMs));
    }
    if (nextMs < Number.POSITIVE_INFINITY) this.#armTimer(nextMs);
  }

  #markEnded(reason: string): void {
    if (this.#end !== null) return;
    this.#end = reason;
    this.#timer?.cancel();
    this.#socket.destroy();
    const calls = [...this.#calls.values()];
    this.#calls.clear();
    this.#abandoned.clear();
    for (const call of calls) call.reject(connectionLostError(this.#label, call.method.name, reason));
  }
}

const frameHeadBytes = 4;
/** The maximum size of the unsent request data. */
const unsentBytesMax = 64 * 1024 * 1024;
const sequenceIdMax = 0x7fff_ffff;
/** A larger write buffer is freed after use. */
const keptWriterBytes = 256 * 1024;
