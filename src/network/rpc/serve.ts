/**
 * A Thrift server: one of Storm's services on one port, framed, in the binary protocol,
 * like Storm's SimpleTransportPlugin.
 */

import {
  type ArgumentsOf,
  isApplicationError,
  type Methods,
  type ResultOf,
  type Service,
  ThriftReader,
  ThriftWriter,
} from "../../platform/wire/thrift/index.ts";
import { ConnectionTable, type Runtime, type ServiceName, type Socket } from "../../runtime/index.ts";
import { listenFault } from "./errors.ts";
import type { IncomingCall } from "./incoming-call.ts";
import { encodeRefusedCall } from "./refused-call.ts";
import { type MethodEntry, ServerConnection, stallTicks } from "./server-connection.ts";
import { defaultServerLimits, type ServerLimits } from "./server-limits.ts";

export interface ServeOptions<M extends Methods> {
  readonly runtime: Runtime;
  /** The address to listen on. Default: all addresses. */
  readonly host?: string;
  /** 0 uses a free port. */
  readonly port: number;
  readonly service: Service<M>;
  /** A method without a handler is answered with UNKNOWN_METHOD. */
  readonly handlers: Handlers<M>;
  readonly limits?: Partial<ServerLimits>;
}

export type Handlers<M extends Methods> = {
  readonly [N in keyof M]?: Handler<ArgumentsOf<M[N]>, ResultOf<M[N]>>;
};

/**
 * Handles a call. A thrown exception that the method declares goes to the caller; any other error becomes
 * INTERNAL_ERROR. Null instead of a result gives the caller MISSING_RESULT, as with Storm.
 */
export type Handler<A, R> = (args: A, call: IncomingCall) => R | null | Promise<R | null>;

export interface ThriftServer extends AsyncDisposable {
  readonly port: number;
  readonly connectionCount: number;
  /** Stops accepting calls, and waits up to a second for completed responses to be sent. Idempotent. */
  close(): Promise<void>;
}

/** Maps Thrift services to their names in the allow list. Services not listed here are internal to the cluster. */
const serviceNames: Readonly<Record<string, ServiceName>> = {
  Nimbus: "nimbus",
  Supervisor: "supervisor",
  DistributedRPC: "drpc",
};

/** Rejects with `SL-RPC-LISTEN`. */
export async function serveThrift<const M extends Methods>(options: ServeOptions<M>): Promise<ThriftServer> {
  const { runtime, service, port, host } = options;
  const server = new Server(runtime, service, buildEntries(options), options.limits ?? {});
  const address = host === undefined ? { port } : { host, port };
  const access = { service: serviceNames[service.name], explainRefusal: encodeRefusedCall };
  try {
    await server.connections.listen({ ...address, ...access }, (socket) => server.onConnection(socket));
  } catch (error) {
    throw listenFault(service.name, `${host ?? "*"}:${port}`, error);
  }
  return server;
}

class Server implements ThriftServer {
  readonly limits: ServerLimits;
  /** All connections share the reader and the writer, so each use must finish before the next begins. */
  readonly reader = new ThriftReader();
  readonly writer = new ThriftWriter();
  readonly #runtime: Runtime;
  readonly #service: string;
  readonly entries: ReadonlyMap<string, MethodEntry>;
  readonly connections: ConnectionTable;
  #dirty: ServerConnection[] = [];
  #heldBytes = 0;
  #closed: Promise<void> | null = null;

  constructor(runtime: Runtime, service: Service, entries: Server["entries"], limits: Partial<ServerLimits>) {
    this.#runtime = runtime;
    this.#service = service.name;
    this.entries = entries;
    this.limits = { ...defaultServerLimits, ...limits };
    const { connectionsMax, stallMs, heldBytesMax: unfinishedBytesMax } = this.limits;
    const checkIntervalMs = stallMs / stallTicks;
    const options = { name: service.name, connectionsMax, checkIntervalMs, unfinishedBytesMax };
    this.connections = new ConnectionTable(runtime, options);
  }

  get port(): number {
    return this.connections.port;
  }

  get connectionCount(): number {
    return this.connections.size;
  }

  get isOverloaded(): boolean {
    return this.#heldBytes > this.limits.heldBytesMax;
  }

  onConnection(socket: Socket): void {
    if (this.#closed !== null || !this.connections.admit(socket)) {
      socket.handle({ data: () => {}, close: () => {} });
      socket.destroy();
      return;
    }
    this.connections.add(new ServerConnection(this, socket));
  }

  /** Calls the connection's `flush` before this turn of the event loop ends. */
  flushSoon(connection: ServerConnection): void {
    if (this.#dirty.push(connection) === 1) queueMicrotask(() => this.#flush());
  }

  /** Counts the bytes of calls: positive when a call begins, negative when it ends. */
  addHeldBytes(bytes: number): void {
    this.#heldBytes += bytes;
    if (bytes < 0) this.connections.unfinished.resumeSoon();
  }

  onHandlerError(method: string, error: unknown): void {
    // An application error, such as from a nimbus that is not the leader, is deliberate and not a server failure.
    if (isApplicationError(error)) this.#runtime.log.info(`${this.#service}: refused ${method}: ${error.message}`);
    else this.#runtime.log.error(`${this.#service}: internal error processing ${method}`, { error });
  }

  close(): Promise<void> {
    this.#closed ??= this.connections.close();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #flush(): void {
    const dirty = this.#dirty;
    this.#dirty = [];
    for (const connection of dirty) connection.flush();
  }
}

function buildEntries<M extends Methods>({ service, handlers }: ServeOptions<M>): Map<string, MethodEntry> {
  const entries = new Map<string, MethodEntry>();
  for (const [name, method] of Object.entries(service.methods)) {
    const handler = handlers[name] as MethodEntry["handler"] | undefined;
    if (handler !== undefined) entries.set(name, { method, handler: handler.bind(handlers) });
  }
  return entries;
}
