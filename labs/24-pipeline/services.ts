/** Reads the orders from this machine's Kafka, and the totals from its Redis. */
import type { CheckContext } from "storm-lab/lab";
import { parseHash, parseState, type Stored } from "./totals.ts";

type Runtime = CheckContext["runtime"];

export const topic = "orders";
const readTimeoutMs = 30_000;

/** Every command of the labs loads this file, and only this lab needs Kafka's client. */
const loadServices = () => import("../../provision/services/index.ts");

export async function listSilentServices(runtime: Runtime): Promise<string[]> {
  const { isServing } = await loadServices();
  const silent: string[] = [];
  for (const service of ["kafka", "redis"] as const) if (!(await isServing(runtime, service))) silent.push(service);
  return silent;
}

/** Returns all records of the topic, and none if it is missing. Throws SL-KAFKA-AWAY. */
export async function readOrders(runtime: Runtime): Promise<string[]> {
  const { listTopics, readRecords } = await loadServices();
  const lines: string[] = [];
  if (!(await listTopics(runtime)).includes(topic)) return lines;
  const signal = AbortSignal.timeout(readTimeoutMs);
  await readRecords({ topic, follow: false, signal }, (records) => {
    for (const { value } of records) lines.push(value ?? "");
  });
  signal.throwIfAborted();
  return lines;
}

/** Throws SL-DATABASE-AWAY. */
export async function readStored({ databases }: Runtime, key: string): Promise<Stored> {
  const redis = await databases.open("redis://127.0.0.1:6379");
  try {
    const [cities, texts] = (await redis.run([
      ["HKEYS", key],
      ["HVALS", key],
    ])) as [string[], string[]];
    if (cities.length === 0) return parseState(key, await redis.scan(key));
    return parseHash(Object.fromEntries(cities.map((city, index) => [city, texts[index] ?? ""])));
  } finally {
    await redis.close();
  }
}
