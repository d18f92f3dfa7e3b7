/** Reads how often Redis has been written to and emptied. Source: the documentation of its command INFO. */
import type { ReadActivity } from "../service-definition.ts";
import { withRedis } from "./connection.ts";

const commands = ["server", "persistence", "commandstats"].map((section) => ["INFO", section] as const);

export const readRedisActivity: ReadActivity = async (runtime, endpoint) => {
  const info = (await withRedis(runtime, endpoint, (redis) => redis.run(commands))).join("\n");
  const read = (prefix: string) => new RegExp(`^${prefix}(\\w+)`, "m").exec(info)?.[1] ?? "0";
  return {
    runId: read("run_id:"),
    changes: Number(read("rdb_changes_since_last_save:")),
    flushes: Number(read("cmdstat_flushall:calls=")) + Number(read("cmdstat_flushdb:calls=")),
  };
};
