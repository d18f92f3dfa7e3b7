/** Counts in a key of the user's own Redis, because no statistic shows how recent the data are after a restart. */
import type { WriteCounter } from "../service-definition.ts";
import { readRedisActivity } from "./activity.ts";
import { withRedis } from "./connection.ts";

const key = "storm-lab:counter";
/** The last of Redis's 16 default databases, where programs are least likely to see the key. */
const database = 15;

export const redisWriteCounter: WriteCounter = {
  read: async (runtime, endpoint) => {
    const [text] = await withRedis(runtime, endpoint, (redis) => redis.get([key]), database);
    // Read this second, so that it includes a flush that has removed the key.
    return { counter: Number(text ?? 0), activity: await readRedisActivity(runtime, endpoint) };
  },
  raise: async (runtime, endpoint) => {
    const [counter] = await withRedis(runtime, endpoint, (redis) => redis.run([["INCR", key]]), database);
    return Number(counter);
  },
};
