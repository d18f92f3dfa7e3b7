/** Fetches the calls of one function from a LocalDRPC in this process. */
import type { DRPCRequest } from "../../../platform/wire/thrift/index.ts";
import { Fetcher, type Request } from "../request.ts";
import { findService } from "./local-services.ts";

export interface LocalFeedOptions {
  readonly serviceId: string;
  readonly functionName: string;
  readonly capacity: () => number;
  readonly take: (requests: readonly DRPCRequest[]) => void;
}

const waitMs = 60_000;

export class LocalFeed {
  readonly #options: LocalFeedOptions;
  #fetcher: Fetcher | null = null;
  #isFull = false;

  constructor(options: LocalFeedOptions) {
    this.#options = options;
  }

  start(): void {
    if (this.#fetcher !== null) return;
    this.#fetcher = new Fetcher();
    this.#poll(this.#fetcher);
  }

  /** Stops fetching. Unfinished calls go to other spouts. */
  stop(): void {
    const fetcher = this.#fetcher;
    this.#fetcher = null;
    if (fetcher !== null) findService(this.#options.serviceId)?.onFetcherGone(fetcher);
  }

  /** Resumes fetching. Call it when the spout has capacity again. */
  resume(): void {
    if (!this.#isFull || this.#fetcher === null) return;
    this.#isFull = false;
    this.#poll(this.#fetcher);
  }

  #poll(fetcher: Fetcher): void {
    const { serviceId, functionName, capacity } = this.#options;
    const max = capacity();
    this.#isFull = max <= 0;
    if (this.#isFull) return;
    // The service is undefined after it has shut down.
    findService(serviceId)?.poll(functionName, max, waitMs, fetcher, (requests) => this.#onPolled(fetcher, requests));
  }

  #onPolled(fetcher: Fetcher, requests: readonly Request[]): void {
    if (this.#fetcher !== fetcher) return;
    if (requests.length > 0) this.#options.take(requests.map(({ id, args }) => ({ request_id: id, func_args: args })));
    this.#poll(fetcher);
  }
}
