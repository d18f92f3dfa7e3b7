/** Counts and names the topics of Kafka, the keys of Redis and the tables of MySQL. It reads no values. */
import { getServiceAddress, type Service } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { listTopics } from "./kafka-topics.ts";
import { listTables } from "./mysql-client.ts";

export interface ServiceContents {
  readonly count: number;
  /** The names of at most ten of them, sorted. A long name is cut. */
  readonly names: readonly string[];
}

const namesMax = 10;
const nameLengthMax = 80;
/** Redis looks at about so many keys of each database. */
const scannedKeys = 100;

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
    const [keyspace] = await redis.run([["INFO", "keyspace"]]);
    let count = 0;
    const names: string[] = [];
    for (const [, index = "0", size] of String(keyspace).matchAll(/^db(\d+):keys=(\d+)/gm)) {
      const [, [, keys]] = (await redis.run([
        ["SELECT", index],
        ["SCAN", "0", "COUNT", scannedKeys],
      ])) as [unknown, [string, string[]]];
      count += Number(size);
      for (const key of keys) names.push(index === "0" ? key : `${key} (db${index})`);
    }
    return { count, names };
  } finally {
    await redis.close();
  }
}
