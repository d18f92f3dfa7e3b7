/** What commands and labs do with the services, wherever these run. Arguments and results can be sent as JSON. */

import { getServiceAddress, type Service } from "../platform/base/index.ts";
import type { Runtime } from "../runtime/index.ts";
import {
  type Lines,
  type ReadOptions,
  readRecords,
  type SendOptions,
  sendLines,
  summarizeTopics,
  type TopicRecord,
  type TopicSummary,
} from "./kafka/records.ts";
import { createTopics, listTopics, requireTopic } from "./kafka/topics.ts";
import { createDatabases, hasDatabase, loadSql } from "./mysql/sql-files.ts";
import type { SqlFile } from "./mysql/sql-text.ts";
import { isServing } from "./probe.ts";
import { readRedisTables } from "./redis/tables.ts";
import { listContents, type ServiceContents } from "./service-contents.ts";

const redisLimits = { tables: 100_000, rows: 100_000, cellLength: 200 } as const;

/** The calls with one answer. The functions of the same names say what they do and throw. */
export interface ServiceCalls {
  /** Returns those that do not serve. */
  findSilent(services: readonly Service[]): Promise<Service[]>;
  listContents(service: Service): Promise<ServiceContents>;
  listTopics(): Promise<readonly string[]>;
  requireTopic(topic: string): Promise<void>;
  createTopics(topics: readonly string[]): Promise<string[]>;
  summarizeTopics(): Promise<TopicSummary[]>;
  createDatabases(names: readonly string[]): Promise<void>;
  hasDatabase(name: string): Promise<boolean>;
  loadSql(file: SqlFile, database: string | null): Promise<readonly string[]>;
  /** Returns up to 100,000 entries, with 200 characters of each value. Throws SL-DATABASE-AWAY. */
  readRedis(key: string): Promise<RedisEntries>;
}

export interface RedisEntries {
  /** True means that the entries are the fields of the hash at the key. False: the keys that begin with it. */
  readonly isHash: boolean;
  readonly entries: readonly (readonly [name: string, value: string])[];
}

export interface ServiceClient extends ServiceCalls {
  sendLines(input: Lines, options: SendOptions): Promise<number>;
  readRecords(options: ReadOptions, onRecords: (records: readonly TopicRecord[]) => void): Promise<void>;
}

/** Returns the client of the services on this machine's loopback. It keeps no connection open. */
export function createServiceClient(runtime: Runtime): ServiceClient {
  return {
    findSilent: async (services) => {
      const serving = await Promise.all(services.map((service) => isServing(runtime, service)));
      return services.filter((_, index) => !serving[index]);
    },
    listContents: (service) => listContents(runtime, service),
    listTopics: () => listTopics(runtime),
    requireTopic: (topic) => requireTopic(runtime, topic),
    createTopics: (topics) => createTopics(runtime, topics),
    summarizeTopics: async () => summarizeTopics(await listTopics(runtime)),
    createDatabases: (names) => createDatabases(runtime, names),
    hasDatabase: (name) => hasDatabase(runtime, name),
    loadSql: (file, database) => loadSql(runtime, file, database),
    readRedis: (key) => readRedis(runtime, key),
    sendLines: (input, options) => sendLines(runtime, input, options),
    readRecords,
  };
}

async function readRedis({ databases }: Runtime, key: string): Promise<RedisEntries> {
  const redis = await databases.open(`redis://${getServiceAddress("redis")}`);
  try {
    const { tables } = await readRedisTables(redis, redisLimits, { prefix: key, databases: [0], collectionsMax: 1 });
    const hash = tables.find(({ name, type }) => name === key && type === "hash");
    const rows =
      hash?.rows ?? tables.flatMap((each) => (each.type === "string" ? [[each.name, each.rows[0]?.[0]]] : []));
    return { isHash: hash !== undefined, entries: rows.map(([name, value]) => [name ?? "", value ?? ""]) };
  } finally {
    await redis.close();
  }
}
