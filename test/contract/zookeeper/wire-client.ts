/** A low-level ZooKeeper client. It exposes exactly what a server sends, including error numbers, zxids and events. */

import type {
  ClientReplies,
  ClientRequest,
  ConnectResponse,
  WatcherEvent,
} from "../../../src/platform/wire/zookeeper/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { Connection } from "../../../src/zookeeper/index.ts";
import { timeouts, withDeadline } from "../../kit/index.ts";

export interface WireOptions {
  readonly port: number;
  readonly timeoutMs: number;
  readonly sessionId: bigint;
  readonly password: Buffer;
  readonly lastZxidSeen: number;
}

export interface WireResponse<R extends ClientRequest> {
  /** The server's error number, or −4 if the connection ended before the response. */
  readonly error: number;
  readonly zxid: number;
  readonly reply: ClientReplies[R["op"]] | null;
}

export class WireClient {
  readonly #connection: Connection;
  readonly response: ConnectResponse;
  readonly #log: Log;

  private constructor(connection: Connection, response: ConnectResponse, log: Log) {
    this.#connection = connection;
    this.response = response;
    this.#log = log;
  }

  /** Rejects when the server closes the connection instead of answering. */
  static open(runtime: Runtime, options: Partial<WireOptions> & Pick<WireOptions, "port">): Promise<WireClient> {
    const log = new Log();
    const { promise, resolve, reject } = Promise.withResolvers<WireClient>();
    const connection: Connection = new Connection(
      runtime,
      {
        host: { host: "127.0.0.1", port: options.port },
        connectTimeoutMs: timeouts.response,
        handshake: {
          protocolVersion: 0,
          lastZxidSeen: options.lastZxidSeen ?? 0,
          timeoutMs: options.timeoutMs ?? 10_000,
          sessionId: options.sessionId ?? 0n,
          password: options.password ?? Buffer.alloc(16),
          readOnly: false,
          hasReadOnlyByte: true,
        },
      },
      {
        onOpen: (response) => resolve(new WireClient(connection, response, log)),
        onConfirm: () => {},
        onEvent: (event, zxid) => {
          log.order.push(event);
          log.zxids.push(zxid);
        },
        onClose: (reason) => {
          log.closed.resolve(reason);
          reject(new Error(reason));
        },
      },
    );
    return withDeadline(promise, timeouts.response, "the answer to a handshake");
  }

  request<R extends ClientRequest>(request: R): Promise<WireResponse<R>> {
    const answer = new Promise<WireResponse<R>>((resolve) =>
      this.#connection.send(request, ({ error, reply }, header) => {
        this.#log.order.push(request.op);
        resolve({ error, reply, zxid: header?.zxid ?? -1 });
      }),
    );
    return withDeadline(answer, timeouts.response, `the answer to ${request.op}`);
  }

  /** Responses (by operation name) and events, in order of arrival. */
  get order(): readonly (WatcherEvent | string)[] {
    return this.#log.order;
  }

  /** The events received so far, each formatted as `type path`. */
  get events(): string[] {
    return this.#log.order.flatMap((entry) => (typeof entry === "string" ? [] : [`${entry.type} ${entry.path}`]));
  }

  get eventZxids(): readonly number[] {
    return this.#log.zxids;
  }

  /** Resolves with the reason when the server closes the connection. */
  waitForClose(): Promise<string> {
    return withDeadline(this.#log.closed.promise, timeouts.response, "the end of a connection");
  }

  /** Ends the connection without closing the session. */
  drop(): void {
    this.#connection.destroy("dropped by the rule");
  }

  async close(): Promise<void> {
    await this.request({ op: "closeSession" });
    this.drop();
  }
}

class Log {
  readonly order: (WatcherEvent | string)[] = [];
  readonly zxids: number[] = [];
  readonly closed = Promise.withResolvers<string>();
}
