/** Counts and names the topics of Kafka, the keys of Redis and the tables of MySQL. It returns no values. */
import { getServiceAddress, type Service } from "../platform/base/index.ts";
import type { Runtime } from "../runtime/index.ts";
import { listTopics } from "./kafka/topics.ts";
import { createMysqlQuery } from "./mysql/sql-files.ts";
import { readMysqlTables } from "./mysql/tables.ts";
import { readRedisTables } from "./redis/tables.ts";

export interface ServiceContents {
  readonly count: number;
  /** The names of at most ten of them, sorted. A long name is cut. */
  readonly names: readonly string[];
}

const namesMax = 10;
const nameLengthMax = 80;
const limits = { tables: namesMax, rows: 1, cellLength: 1 };

/** Throws the service's error if it does not answer. */
export async function listContents(runtime: Runtime, service: Service): Promise<ServiceContents> {
  const { count, names } = await { kafka: countTopics, redis: listKeys, mysql: listTables }[service](runtime);
  const shorten = (name: string) => (name.length > nameLengthMax ? `${name.slice(0, nameLengthMax)}…` : name);
  return { count, names: names.toSorted().slice(0, namesMax).map(shorten) };
}

async function countTopics(runtime: Runtime): Promise<ServiceContents> {
  const names = await listTopics(runtime);
  return { count: names.length, names };
}

async function listKeys({ databases }: Runtime): Promise<ServiceContents> {
  const redis = await databases.open(`redis://${getServiceAddress("redis")}`);
  try {
    const { count, tables } = await readRedisTables(redis, limits);
    const names = tables.map(({ database, name }) => (database === "0" ? name : `${name} (db${database})`));
    return { count, names };
  } finally {
    await redis.close();
  }
}

async function listTables(runtime: Runtime): Promise<ServiceContents> {
  const { count, tables } = await readMysqlTables(createMysqlQuery(runtime), limits);
  return { count, names: tables.map(({ database, name }) => `${database}.${name}`) };
}
