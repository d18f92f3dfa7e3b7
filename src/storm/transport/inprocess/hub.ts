/**
 * The hub connects the logical workers of one process (LocalCluster). Tuples pass by reference, in a later turn of the
 * event loop, with the usual watermarks. As in Storm's local mode, nothing is encoded, so unserializable values are
 * accepted.
 */
import { NetError } from "../../../runtime/index.ts";
import { defaultMarks, type Endpoint, type Transport, type TransportHandlers, type WaterMarks } from "../transport.ts";
import type { InprocessRuntime } from "./endpoint.ts";
import { InprocessEndpoint } from "./endpoint.ts";

export interface InprocessTransportOptions {
  /** This worker's number. */
  readonly worker: number;
  /** Default: `inprocess://` and the worker's number. */
  readonly listen?: string;
  /** The watermarks, for which each tuple counts as 64 bytes. */
  readonly marks?: WaterMarks;
}

/** Connects its endpoints with each other; two hubs are separate networks. */
export class InprocessHub {
  readonly #runtime: InprocessRuntime;
  readonly #endpoints = new Map<string, InprocessEndpoint>();

  constructor(runtime: InprocessRuntime) {
    this.#runtime = runtime;
  }

  createTransport(options: InprocessTransportOptions): Transport {
    const address = options.listen ?? `inprocess://${options.worker}`;
    return { open: (handlers) => this.#open(address, options, handlers) };
  }

  async #open(address: string, options: InprocessTransportOptions, handlers: TransportHandlers): Promise<Endpoint> {
    if (this.#endpoints.has(address)) throw new NetError("EADDRINUSE", `address already in use: ${address}`);
    const endpoint = new InprocessEndpoint({
      world: this.#runtime,
      address,
      worker: options.worker,
      marks: options.marks ?? defaultMarks,
      handlers,
      find: (peerAddress) => this.#endpoints.get(peerAddress),
      onClose: () => this.#endpoints.delete(address),
    });
    this.#endpoints.set(address, endpoint);
    for (const other of this.#endpoints.values()) other.onPeerUp(endpoint);
    return endpoint;
  }
}
