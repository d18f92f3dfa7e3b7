/** Opens a Redis connection for the duration of a callback. */
import type { Database, Runtime } from "../../runtime/index.ts";
import { formatEndpoint } from "../endpoint.ts";
import type { Endpoint } from "../service-definition.ts";

/** Connects to Redis, runs the callback, and disconnects. Throws SL-DATABASE-UNREACHABLE and SL-DATABASE-REFUSED. */
export async function withRedis<T>(
  { databases }: Runtime,
  endpoint: Endpoint,
  use: (redis: Database) => Promise<T>,
  database = 0,
): Promise<T> {
  const login = [endpoint.user, endpoint.password].map((part) => encodeURIComponent(part ?? "")).join(":");
  const redis = await databases.open(`redis://${login}@${formatEndpoint(endpoint)}/${database}`, { isExact: true });
  try {
    return await use(redis);
  } finally {
    await redis.close();
  }
}
