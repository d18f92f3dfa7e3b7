/** A Thrift client: one connection to one of Storm's services, with its methods as promises. */

import type { ArgumentsOf, Methods, ResultOf, Service } from "../../platform/wire/thrift/index.ts";
import type { Runtime, Socket } from "../../runtime/index.ts";
import { type CallOptions, ClientConnection, type ClientLimits } from "./client-connection.ts";
import { abortedError, unreachableError } from "./errors.ts";

export interface ConnectOptions<M extends Methods> extends Partial<ClientLimits> {
  readonly runtime: Runtime;
  readonly host: string;
  readonly port: number;
  readonly service: Service<M>;
  /** How long connecting may take. Default: 10 seconds. */
  readonly connectTimeoutMs?: number;
  /** Aborts the connection attempt, or closes the established connection. */
  readonly signal?: AbortSignal;
}

export interface ThriftClient<M extends Methods> extends AsyncDisposable {
  /** Use it like `client.calls.killTopologyWithOpts({ name: "wc", options: { wait_secs: 30 } })`. */
  readonly calls: Calls<M>;
  /** False means that every further call rejects with `SL-RPC-LOST`. */
  readonly isOpen: boolean;
  /** The number of pending calls. */
  readonly waitingCount: number;
  /** Resolves when either side has closed the connection. */
  readonly closed: Promise<void>;
  /** Closes the connection. Pending calls reject with `SL-RPC-LOST`. Idempotent. */
  close(): Promise<void>;
}

/**
 * A call rejects with an exception that the method declares (`NotAliveException.is(error)`), with a failure of the
 * server (`isApplicationError(error)`), or with `SL-RPC-…` when there was no response.
 */
export type Calls<M extends Methods> = {
  readonly [N in keyof M]: Caller<ArgumentsOf<M[N]>, ResultOf<M[N]>>;
};

type Caller<A, R> =
  Record<never, never> extends A
    ? (args?: A, options?: CallOptions) => Promise<R>
    : (args: A, options?: CallOptions) => Promise<R>;

/** Rejects with `SL-RPC-UNREACHABLE` or `SL-RPC-ABORTED`. */
export async function connectThrift<const M extends Methods>(options: ConnectOptions<M>): Promise<ThriftClient<M>> {
  const { runtime, service, host, port, signal } = options;
  const where = `${service.name} at ${host}:${port}`;
  const connecting = runtime.net.connect({ host, port, timeoutMs: options.connectTimeoutMs ?? connectTimeoutMs });
  const reached = connecting.catch((error: unknown) => {
    throw unreachableError(service.name, `${host}:${port}`, error);
  });
  const socket = await raceAbort(reached, signal, where);
  const connection = new ClientConnection(where, runtime, socket, {
    timeoutMs: options.timeoutMs ?? defaults.timeoutMs,
    maxFrameBytes: options.maxFrameBytes ?? defaults.maxFrameBytes,
    callsMax: options.callsMax ?? defaults.callsMax,
  });
  if (signal !== undefined) closeOnAbort(connection, signal);
  const close = (): Promise<void> => {
    connection.close("it was closed locally");
    return connection.closed;
  };
  return {
    calls: createCalls(service, connection),
    get isOpen() {
      return connection.isOpen;
    },
    get waitingCount() {
      return connection.waitingCount;
    },
    closed: connection.closed,
    close,
    [Symbol.asyncDispose]: close,
  };
}

const connectTimeoutMs = 10_000;
/**
 * The default limits. The timeout matches Storm's `storm.thrift.socket.timeout.ms`, and the frame size matches Thrift's
 * `TConfiguration`.
 */
const defaults: ClientLimits = { timeoutMs: 600_000, maxFrameBytes: 16_384_000, callsMax: 16_384 };

function createCalls<M extends Methods>(service: Service<M>, connection: ClientConnection): Calls<M> {
  const calls = Object.entries(service.methods).map(([name, method]) => [
    name,
    (args: unknown = {}, options?: CallOptions) => connection.call(method, args, options),
  ]);
  return Object.fromEntries(calls) as Calls<M>;
}

/** Waits for a connection unless `signal` aborts first, in which case a late socket is closed. */
async function raceAbort(connecting: Promise<Socket>, signal: AbortSignal | undefined, where: string): Promise<Socket> {
  if (signal === undefined) return connecting;
  const { promise: aborted, reject } = Promise.withResolvers<never>();
  const onAbort = (): void => reject(abortedError(where, { en: "The connection", zh: "连接" }, signal.reason));
  if (signal.aborted) onAbort();
  else signal.addEventListener("abort", onAbort, { once: true });
  try {
    return await Promise.race([connecting, aborted]);
  } catch (error) {
    connecting.then(discard, () => {});
    throw error;
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}

function discard(socket: Socket): void {
  socket.handle({ data: () => {}, close: () => {} });
  socket.destroy();
}

function closeOnAbort(connection: ClientConnection, signal: AbortSignal): void {
  const onAbort = (): void => connection.close("the caller aborted it");
  signal.addEventListener("abort", onAbort, { once: true });
  void connection.closed.then(() => signal.removeEventListener("abort", onAbort));
}
