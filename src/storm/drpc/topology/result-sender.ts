/** Returns results to where the calls came from: a DRPC server, or a LocalDRPC in this process. */

import { connectThrift, type ThriftClient } from "../../../network/rpc/index.ts";
import { DistributedRPCInvocations, type DRPCResult, isApplicationError } from "../../../platform/wire/thrift/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import { findService } from "./local-services.ts";

export interface ResultSender {
  /** Rejects if the result could not be delivered. Results of finished calls are ignored. */
  send(result: DRPCResult): Promise<void>;
}

/** Creates a sender for a LocalDRPC. Sending rejects once that LocalDRPC has shut down. */
export function createLocalSender(serviceId: string): ResultSender {
  return {
    send: async ({ request_id, result = "", failure }) => {
      const drpc = findService(serviceId);
      if (drpc === undefined) throw new Error(`${serviceId} was shut down`);
      if (failure === undefined) drpc.result(request_id, result);
      else drpc.fail(request_id, failure);
    },
  };
}

type Connection = ThriftClient<typeof DistributedRPCInvocations.methods>;

interface PendingResult {
  readonly result: DRPCResult;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** The number of tries, as in Storm's ReturnResults. */
const attemptsMax = 3;
const retryMs = 100;
const connectTimeoutMs = 5000;
const responseTimeoutMs = 10_000;
/** The maximum number of results per message, and the share of a frame they may fill. Ids and lengths need the rest. */
const batchMax = 1024;
const batchShare = 0.85;

/**
 * A connection to one server, shared within this process. Results are batched while a message is in flight. Apache
 * Storm's server lacks the `results` method, so it receives them one at a time.
 */
export class RemoteSender implements ResultSender {
  readonly #runtime: Runtime;
  readonly #host: string;
  readonly #port: number;
  readonly #maxFrameBytes: number;
  #connection: Connection | null = null;
  #isStock = false;
  #waiting: PendingResult[] = [];
  #isSending = false;
  #isClosed = false;

  constructor(runtime: Runtime, host: string, port: number, maxFrameBytes: number) {
    this.#runtime = runtime;
    this.#host = host;
    this.#port = port;
    this.#maxFrameBytes = maxFrameBytes;
  }

  send(result: DRPCResult): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#waiting.push({ result: this.#fitToFrame(result), resolve, reject });
    if (!this.#isSending) {
      this.#isSending = true;
      // Batch the results of one event loop iteration.
      this.#runtime.timers.soon(() => void this.#sendAll());
    }
    return promise;
  }

  /** Drops results that were not sent. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#connection?.close();
  }

  async #sendAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const batch = this.#nextBatch();
      try {
        await this.#deliver(batch.map(({ result }) => result));
        for (const { resolve } of batch) resolve();
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
    this.#isSending = false;
  }

  async #deliver(results: readonly DRPCResult[]): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        const connection = await this.#connect();
        return await this.#call(connection, results);
      } catch (error) {
        if (attempt === attemptsMax || this.#isClosed) throw error;
        await this.#connection?.close();
        await pause(this.#runtime.timers, retryMs * attempt);
      }
    }
  }

  async #connect(): Promise<Connection> {
    if (this.#connection?.isOpen === true) return this.#connection;
    this.#isStock = false;
    const connection = await connectThrift({
      runtime: this.#runtime,
      host: this.#host,
      port: this.#port,
      service: DistributedRPCInvocations,
      connectTimeoutMs,
      timeoutMs: responseTimeoutMs,
    });
    this.#connection = connection;
    if (this.#isClosed) await connection.close();
    return connection;
  }

  async #call({ calls }: Connection, results: readonly DRPCResult[]): Promise<void> {
    if (!this.#isStock) {
      try {
        return await calls.results({ results });
      } catch (error) {
        if (!isApplicationError(error, "UNKNOWN_METHOD")) throw error;
        this.#isStock = true;
      }
    }
    await Promise.all(
      results.map(({ request_id: id, result = "", failure: e }) =>
        e === undefined ? calls.result({ id, result }) : calls.failRequestV2({ id, e }),
      ),
    );
  }

  #nextBatch(): PendingResult[] {
    let count = 0;
    let bytes = 0;
    for (const { result } of this.#waiting) {
      bytes += countBytes(result);
      if (count > 0 && (count === batchMax || bytes > this.#maxFrameBytes * batchShare)) break;
      count++;
    }
    return this.#waiting.splice(0, count);
  }

  /** A result that is too large for any message would never arrive, so the caller gets an error instead. */
  #fitToFrame(result: DRPCResult): DRPCResult {
    const bytes = countBytes(result);
    if (bytes < this.#maxFrameBytes - frameRest) return result;
    const msg = `The result is ${bytes} bytes, but drpc.max_buffer_size is ${this.#maxFrameBytes}`;
    return { request_id: result.request_id, failure: { msg, type: "INTERNAL_ERROR" } };
  }
}

/** The overhead in bytes of a message that contains one result. */
const frameRest = 256;

function countBytes({ request_id, result = "", failure }: DRPCResult): number {
  return Buffer.byteLength(request_id) + Buffer.byteLength(result) + Buffer.byteLength(failure?.msg ?? "") + 32;
}
