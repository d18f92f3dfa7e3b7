/** Reads what topologies have stored, for all who look (docs/decisions/151). A caller never names an address. */
import {
  getServiceAddress,
  hiddenText,
  isSecretName,
  type Service,
  serviceTitles,
} from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  type ChartInput,
  groupRedisKeys,
  limitRows,
  type MysqlQuery,
  readMysqlTables,
  readRedisTables,
} from "../../../services/tables/index.ts";
import type { StoredResult } from "../types.ts";
import { chartTable } from "./chart.ts";
import { describeProblem, type Reading, shareRead } from "./shared-read.ts";
import { findSources, type StoredSources, type SubmittedTopology } from "./sources.ts";
import { readStateTable, stateKeyPattern } from "./state-table.ts";

/** The services of a cluster, as one of its nodes reaches them. */
export interface ClusterServices {
  has(service: Service): Promise<boolean>;
  readonly queryMysql: MysqlQuery;
}

export interface StoredReaderOptions {
  readonly runtime: Runtime;
  readonly loadTopology: (id: string) => Promise<SubmittedTopology>;
  /** Default: the cluster has none. */
  readonly services?: ClusterServices | undefined;
}

type Read = () => Promise<StoredResult>;

interface Reads {
  readonly states: readonly { readonly componentId: string; readonly read: Read }[];
  readonly services: readonly Read[];
}

const limits = { tables: 2000, rows: 2000, cellLength: 200 } as const;
const tablesMax = 12;
/** The one that was asked for first is forgotten first. */
const topologiesMax = 32;
const foreign: Reading = {
  tables: [],
  isPartial: false,
  problem: { en: "this cluster has no such service here", zh: "这个集群在这里没有该服务" },
};

/** Its methods never reject, so that other results stay visible. What fails is a `problem` of their answer. */
export class StoredReader {
  readonly #options: StoredReaderOptions;
  readonly #topologies = new Map<string, Reads>();

  constructor(options: StoredReaderOptions) {
    this.#options = options;
  }

  /** Reads the states of these components, whose tasks must be on this host. `rowsMax`: of each table. */
  async readStates(id: string, componentIds: readonly string[], rowsMax: number): Promise<StoredResult[]> {
    return this.#read(id, rowsMax, ({ states }) =>
      states.flatMap(({ componentId, read }) => (componentIds.includes(componentId) ? read : [])),
    );
  }

  /** Reads those of the cluster's Redis and MySQL that the topology uses. `rowsMax`: of each table. */
  async readServices(id: string, rowsMax: number): Promise<StoredResult[]> {
    return this.#read(id, rowsMax, ({ services }) => services);
  }

  async #read(id: string, rowsMax: number, select: (reads: Reads) => readonly Read[]): Promise<StoredResult[]> {
    try {
      return await readAll(select(await this.#open(id)), rowsMax);
    } catch (error) {
      return [{ source: id, tables: [], isPartial: false, problem: describeProblem(error) }];
    }
  }

  async #open(id: string): Promise<Reads> {
    const known = this.#topologies.get(id);
    if (known !== undefined) return known;
    const sources = findSources(await this.#options.loadTopology(id));
    // Another viewer may have come first.
    const reads = this.#topologies.get(id) ?? createReads(this.#options, sources);
    this.#topologies.set(id, reads);
    if (this.#topologies.size > topologiesMax) this.#topologies.delete(this.#topologies.keys().next().value ?? "");
    return reads;
  }
}

function createReads({ runtime, services }: StoredReaderOptions, { states, redis, mysql }: StoredSources): Reads {
  const share = (service: Service, read: (own: ClusterServices) => Promise<Reading>) =>
    shareRead(runtime, serviceTitles[service], async () =>
      services !== undefined && (await services.has(service)) ? read(services) : foreign,
    );
  return {
    states: states.map((state) => {
      const name = `${state.name} (${state.database.startsWith("sqlite:") ? "SQLite" : "Redis"})`;
      const read = async () => toReading([{ name, ...(await readStateTable(runtime, state, limits)) }], false);
      return { componentId: state.componentId, read: shareRead(runtime, name, read) };
    }),
    services: [
      ...(redis === null ? [] : [share("redis", () => readRedis(runtime, redis))]),
      ...(mysql === null ? [] : [share("mysql", ({ queryMysql }) => readMysql(queryMysql, mysql.databases))]),
    ],
  };
}

async function readAll(reads: readonly Read[], rowsMax: number): Promise<StoredResult[]> {
  return (await Promise.all(reads.map((read) => read()))).map((result) => ({
    ...result,
    tables: result.tables.map((table) => ({ ...table, rows: table.rows.slice(0, rowsMax) })),
  }));
}

async function readRedis({ databases }: Runtime, { keys, isTrident }: NonNullable<StoredSources["redis"]>) {
  const redis = await databases.open(`redis://${getServiceAddress("redis")}`);
  const isWanted = (key: string) => !stateKeyPattern.test(key);
  const selection = { firstKeys: keys, isWanted, collectionsMax: tablesMax };
  const read = await readRedisTables(redis, limits, selection).finally(() => redis.close());
  // Keys have become cells, so they are cut only now.
  const tables = groupRedisKeys(read, isTrident).map((table) => {
    const { rows, isTruncated } = limitRows(table.rows, limits);
    return { ...table, rows, isTruncated: isTruncated || table.isTruncated };
  });
  return toReading(tables, read.isTruncated);
}

async function readMysql(query: MysqlQuery, databases: readonly string[]): Promise<Reading> {
  const isWanted = ({ database }: { database: string }) => databases.length === 0 || databases.includes(database);
  const read = await readMysqlTables(query, { ...limits, tables: tablesMax }, isWanted);
  const tables = read.tables.map((table) => ({ ...table, name: `${table.database}.${table.name} (MySQL)` }));
  return toReading(tables, read.isTruncated);
}

function toReading(tables: readonly ChartInput[], hasMore: boolean): Reading {
  const filled = tables.filter(({ rows }) => rows.length > 0);
  return {
    problem: null,
    tables: filled.slice(0, tablesMax).map((table) => chartTable(hideSecrets(table))),
    isPartial: hasMore || filled.length > tablesMax || tables.some(({ isTruncated }) => isTruncated),
  };
}

/** A course's database often has a table of users beside its results. */
function hideSecrets(table: ChartInput): ChartInput {
  const isSecret = table.columns.map(({ name }) => isSecretName(name));
  return {
    ...table,
    columns: table.columns.map((column, at) => (isSecret[at] ? { ...column, type: "text" } : column)),
    rows: table.rows.map((row) => row.map((cell, at) => (isSecret[at] ? hiddenText : cell))),
  };
}
