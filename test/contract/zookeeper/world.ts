/** A rule's test environment: clients, raw connections, a cuttable link and unique paths. Closed when the rule ends. */
import { createRealRuntime } from "../../../src/runtime/index.ts";
import type { WatchEvent } from "../../../src/zookeeper/client/client.ts";
import type { SessionAdapter } from "../../../src/zookeeper/client/session-adapter.ts";
import { openZooKeeper, type ZooKeeperClient, type ZooKeeperClientOptions } from "../../../src/zookeeper/index.ts";
import { timeouts, withDeadline } from "../../kit/index.ts";

import { type CuttableLink, openCuttableLink } from "./cuttable-link.ts";
import { WireClient, type WireOptions } from "./wire-client.ts";

export interface ContractServer {
  readonly clientPort: number;
  /** Kills the server with kill -9. */
  kill(): Promise<void>;
  start(): void;
  /** Resolves when the server serves clients. */
  waitUntilServing(): Promise<void>;
}

export interface ContractEnsemble {
  readonly connectString: string;
  readonly servers: readonly ContractServer[];
  stop(): Promise<void>;
}

export const runtime = createRealRuntime({ name: "contract", self: { command: [process.execPath] }, level: "error" });

let rules = 0;

export class World implements AsyncDisposable {
  readonly ensemble: ContractEnsemble;
  readonly adapter: SessionAdapter;
  readonly #rule = ++rules;
  readonly #open: (() => Promise<void>)[] = [];
  #paths = 0;

  constructor(ensemble: ContractEnsemble, adapter: SessionAdapter) {
    this.ensemble = ensemble;
    this.adapter = adapter;
  }

  /** A node path that no other rule uses. */
  createPath(): string {
    return `/rule-${process.pid}-${this.#rule}-${++this.#paths}`;
  }

  openClient(options: Partial<ZooKeeperClientOptions> = {}): ZooKeeperClient {
    const servers = this.ensemble.connectString;
    const defaults = { servers, sessionTimeoutMs: 10_000, connectionTimeoutMs: timeouts.response };
    const client = openZooKeeper(runtime, { ...defaults, ...options }, this.adapter);
    this.#open.push(() => client.close());
    return client;
  }

  /** Opens a connection without a session loop. It goes to the first server unless the options name another. */
  async openWire(options: Partial<WireOptions> = {}): Promise<WireClient> {
    const port = this.ensemble.servers[0]?.clientPort ?? 0;
    const wire = await WireClient.open(runtime, { port, ...options });
    this.#open.push(() => wire.close());
    return wire;
  }

  /** Opens a link to the first server that the rule can cut. */
  async openLink(): Promise<CuttableLink> {
    const link = await openCuttableLink(this.ensemble.servers[0]?.clientPort ?? 0);
    this.#open.push(() => link.close());
    return link;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const close of this.#open.reverse()) await close();
  }
}

/** Collects watch events. `next` waits for the next unread event. */
export class Events<T = WatchEvent> {
  readonly #waiting: ((event: T) => void)[] = [];
  readonly untaken: T[] = [];
  readonly handler = (event: T): void => {
    const waiting = this.#waiting.shift();
    if (waiting === undefined) this.untaken.push(event);
    else waiting(event);
  };

  next(what = "a watch event"): Promise<T> {
    const first = this.untaken.shift();
    if (first !== undefined) return Promise.resolve(first);
    return withDeadline(new Promise<T>((resolve) => this.#waiting.push(resolve)), timeouts.response, what);
  }
}
