/**
 * Fetches the calls of one function from one DRPC server, reconnecting as needed. It long-polls with `fetchRequests`,
 * and falls back to polling `fetchRequest` on Apache Storm's server, which lacks that method.
 */

import { connectThrift, type ThriftClient } from "../../../network/rpc/index.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import {
  DistributedRPCInvocations,
  type DRPCRequest,
  isApplicationError,
} from "../../../platform/wire/thrift/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";

export interface FeedOptions {
  readonly runtime: Runtime;
  readonly host: string;
  readonly port: number;
  readonly functionName: string;
  /** Returns how many more calls the spout can accept. */
  readonly capacity: () => number;
  readonly take: (requests: readonly DRPCRequest[]) => void;
}

type Connection = ThriftClient<typeof DistributedRPCInvocations.methods>;

const waitMs = 30_000;
/** Added to `waitMs` to get the response timeout. */
const timeoutMarginMs = 10_000;
const connectTimeoutMs = 5000;
/** The time between two attempts to reach a server. Storm tries again after 120 s. */
const firstRetryMs = 100;
const retryMsMax = 2000;
/** The poll interval for Apache Storm's server. It starts at the value of Storm's spout, and backs off while idle. */
const firstPollMs = 1;
const pollMsMax = 10;

export class RequestFeed {
  readonly #options: FeedOptions;
  #running: AbortController | null = null;
  #onCapacity: () => void = () => {};

  constructor(options: FeedOptions) {
    this.#options = options;
  }

  start(): void {
    if (this.#running !== null) return;
    this.#running = new AbortController();
    void this.#run(this.#running.signal);
  }

  /** Closes the connection. Unfinished calls go to other spouts. */
  stop(): void {
    this.#running?.abort();
    this.#running = null;
    this.#onCapacity();
  }

  /** Resumes fetching. Call it when the spout has capacity again. */
  resume(): void {
    this.#onCapacity();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { runtime, host, port } = this.#options;
    const where = `${host}:${port}`;
    let retryMs = firstRetryMs;
    let lastLogged = "";
    while (!signal.aborted) {
      try {
        await using connection = await connectThrift({
          runtime,
          host,
          port,
          service: DistributedRPCInvocations,
          connectTimeoutMs,
          timeoutMs: waitMs + timeoutMarginMs,
          signal,
        });
        if (lastLogged !== "") runtime.log.info(`The DRPC server at ${where} is responding again`);
        retryMs = firstRetryMs;
        lastLogged = "";
        await this.#serve(connection, signal);
      } catch (error) {
        if (signal.aborted) return;
        const text = getErrorMessage(error);
        if (text !== lastLogged) runtime.log.warn(`Cannot fetch calls from the DRPC server at ${where}: ${text}`);
        lastLogged = text;
      }
      await pause(runtime.timers, retryMs, signal);
      retryMs = Math.min(retryMs * 2, retryMsMax);
    }
  }

  async #serve({ calls }: Connection, signal: AbortSignal): Promise<void> {
    const { functionName, capacity, take } = this.#options;
    while (!signal.aborted) {
      await this.#waitForCapacity(signal);
      if (signal.aborted) return;
      try {
        const requests = await calls.fetchRequests({ functionName, max: capacity(), waitMs });
        if (!signal.aborted && requests.length > 0) take(requests);
      } catch (error) {
        if (!isApplicationError(error, "UNKNOWN_METHOD")) throw error;
        return this.#poll(calls, signal);
      }
    }
  }

  /** Polls an Apache Storm server. */
  async #poll(calls: Connection["calls"], signal: AbortSignal): Promise<void> {
    const { runtime, functionName, take } = this.#options;
    let askMs = firstPollMs;
    while (!signal.aborted) {
      await this.#waitForCapacity(signal);
      if (signal.aborted) return;
      const request = await calls.fetchRequest({ functionName });
      if (request.request_id === "") {
        await pause(runtime.timers, askMs, signal);
        askMs = Math.min(askMs * 1.2, pollMsMax);
        continue;
      }
      askMs = firstPollMs;
      // Storm's server never requeues a fetched call, so even a stopping spout must accept it.
      take([request]);
    }
  }

  async #waitForCapacity(signal: AbortSignal): Promise<void> {
    while (this.#options.capacity() <= 0 && !signal.aborted) {
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#onCapacity = resolve;
      await promise;
    }
  }
}
