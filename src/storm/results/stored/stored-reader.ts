/**
 * Reads the stored results of topologies on behalf of all viewers (docs/design/views.md). Callers never supply an
 * address.
 */
import type { Runtime } from "../../../runtime/index.ts";
import { isAddressOf } from "../../../runtime/index.ts";
import {
  allServices,
  type Endpoint,
  type ResultsQuery,
  type Service,
  type ServiceResults,
  servicePorts,
  serviceTitles,
} from "../../../services/index.ts";
import type { Scans } from "../../../services/tables/index.ts";
import type { StoredResult } from "../types.ts";
import { chartTable } from "./chart.ts";
import { hideSecrets } from "./hide-secrets.ts";
import { describeReadError, type Reading, shareRead } from "./shared-read.ts";
import { findSources, type StoredSources, type SubmittedTopology } from "./sources.ts";
import { formatStateTitle, readStateTable, stateKeyPattern } from "./state-table.ts";

/** Provides the addresses of a cluster's services, as seen from one of its nodes. */
export interface ClusterServices {
  /** Null if the cluster does not have this service. */
  find(service: Service): Promise<ClusterServer | null>;
}

interface ClusterServer {
  readonly endpoint: Endpoint;
  readResults(query: ResultsQuery): Promise<ServiceResults>;
}

export interface StoredReaderOptions {
  readonly runtime: Runtime;
  readonly loadTopology: (id: string) => Promise<SubmittedTopology>;
  /** The cluster's services. Default: none. */
  readonly services?: ClusterServices | undefined;
  /** Long scans continue in the background until this signal is aborted. Without it, they advance only during reads. */
  readonly signal?: AbortSignal | undefined;
}

type Read = () => Promise<StoredResult>;

interface Reads {
  readonly states: readonly { readonly componentId: string; readonly read: Read }[];
  readonly services: readonly Read[];
}

const limits = { tables: 12, rows: 2000, cellLength: 200 } as const;
/** The size of the topology cache. The oldest entry is evicted first. */
const topologiesMax = 32;
const foreign: Reading = {
  tables: [],
  isPartial: false,
  problem: {
    en: "this server is not listed under services in cluster.yaml, or is only reachable from the cluster's nodes",
    zh: "cluster.yaml 的 services 里没有这台服务器，或者只有集群的节点能访问它",
  },
};

/** Failures are returned as a `problem` instead of being thrown, so that other results stay visible. */
export class StoredReader {
  readonly #options: StoredReaderOptions;
  readonly #topologies = new Map<string, Reads>();

  constructor(options: StoredReaderOptions) {
    this.#options = options;
  }

  /** Reads the states of these components, whose tasks must be on this host. `rowsMax` applies per table. */
  async readStates(id: string, componentIds: readonly string[], rowsMax: number): Promise<StoredResult[]> {
    return this.#read(id, rowsMax, ({ states }) =>
      states.flatMap(({ componentId, read }) => (componentIds.includes(componentId) ? read : [])),
    );
  }

  /** Reads the cluster's Redis and MySQL, if the topology uses them. `rowsMax` applies per table. */
  async readServices(id: string, rowsMax: number): Promise<StoredResult[]> {
    return this.#read(id, rowsMax, ({ services }) => services);
  }

  async #read(id: string, rowsMax: number, select: (reads: Reads) => readonly Read[]): Promise<StoredResult[]> {
    try {
      return await readAll(select(await this.#open(id)), rowsMax);
    } catch (error) {
      return [{ source: id, tables: [], isPartial: false, problem: describeReadError(error) }];
    }
  }

  async #open(id: string): Promise<Reads> {
    const known = this.#topologies.get(id);
    if (known !== undefined) return known;
    const sources = findSources(await this.#options.loadTopology(id));
    // Another viewer may have created the entry during the await.
    const reads = this.#topologies.get(id) ?? createReads(this.#options, sources);
    this.#topologies.set(id, reads);
    if (this.#topologies.size > topologiesMax) this.#topologies.delete(this.#topologies.keys().next().value ?? "");
    return reads;
  }
}

function createReads({ runtime, services, signal }: StoredReaderOptions, sources: StoredSources): Reads {
  const { states, addresses } = sources;
  return {
    states: states.map((state) => {
      const read = async (scans: Scans) => {
        const table = await readStateTable(runtime, state, limits, scans);
        return toReading({ tables: table === null ? [] : [table], isTruncated: false });
      };
      return { componentId: state.componentId, read: shareRead(runtime, formatStateTitle(state), read, signal) };
    }),
    services: allServices
      .filter((service) => addresses.some((each) => each.service === service))
      .map((service) =>
        shareRead(runtime, serviceTitles[service], (scans) => readService(services, service, sources, scans), signal),
      ),
  };
}

async function readAll(reads: readonly Read[], rowsMax: number): Promise<StoredResult[]> {
  return (await Promise.all(reads.map((read) => read()))).map((result) => ({
    ...result,
    tables: result.tables.map((table) => ({ ...table, rows: table.rows.slice(0, rowsMax) })),
  }));
}

/** Reads only the cluster's own server, and only if the topology is configured with its address. */
async function readService(
  services: ClusterServices | undefined,
  service: Service,
  { addresses, keys, isTrident }: StoredSources,
  scans: Scans,
): Promise<Reading> {
  const server = (await services?.find(service)) ?? null;
  const used = addresses.filter(
    (each) => each.service === service && isAddressOf(each, servicePorts[service], server?.endpoint),
  );
  if (server === null || used.length === 0) return foreign;
  const databases = used.flatMap(({ database }) => database || []);
  return toReading(await server.readResults({ databases, keys, stateKeyPattern, isTrident, limits, scans }));
}

function toReading({ tables, notes, isTruncated }: ServiceResults): Reading {
  const filled = tables.filter(({ rows }) => rows.length > 0);
  return {
    problem: null,
    notes,
    tables: filled.slice(0, limits.tables).map((table) => chartTable(hideSecrets(table))),
    isPartial: isTruncated || filled.length > limits.tables,
  };
}
