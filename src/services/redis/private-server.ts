/**
 * An isolated Redis for one check of a Java program. Jedis can reach no other server, and each run starts from the data
 * that `main` wrote.
 */

import type { Database, Runtime, Scope } from "../../runtime/index.ts";
import { startPrivateServer } from "../start/private-servers.ts";
import type { ReadLimits, StoredTables } from "../tables/table.ts";
import { readRedisTables } from "./tables.ts";

/** The number of databases available to programs. One extra database stores the snapshot taken after `main`. */
const databases = 16;

const saveScript = `
for db = 0, ${databases - 1} do
  redis.call("SELECT", db)
  local dumps = {}
  for _, key in ipairs(redis.call("KEYS", "*")) do dumps[key] = redis.call("DUMP", key) end
  redis.call("SELECT", ${databases})
  for key, dump in pairs(dumps) do redis.call("HSET", db, key, dump) end
end
redis.call("SELECT", 0)`;

const restoreScript = `
for db = ${databases - 1}, 0, -1 do
  redis.call("SELECT", ${databases})
  local dumps = redis.call("HGETALL", db)
  redis.call("SELECT", db)
  redis.call("FLUSHDB")
  for at = 1, #dumps, 2 do redis.call("RESTORE", dumps[at], 0, dumps[at + 1]) end
end`;

export class PrivateRedis {
  readonly port: number;
  readonly #database: Database;

  private constructor(database: Database, port: number) {
    this.port = port;
    this.#database = database;
  }

  /** Starts a server owned by `scope`. Throws SL-SERVICE-MISSING and SL-SERVICE-START. */
  static async start(runtime: Runtime, scope: Scope, folder: string, signal: AbortSignal): Promise<PrivateRedis> {
    const args = ["--databases", `${databases + 1}`];
    const { port } = await startPrivateServer(runtime, scope, {
      server: "redis",
      folder: `${folder}/redis`,
      args,
      signal,
    });
    return new PrivateRedis(
      scope.own(await runtime.databases.open(`redis://127.0.0.1:${port}`), (each) => each.close()),
      port,
    );
  }

  /** Takes a snapshot of the data. Call it after the program's `main`. */
  async save(): Promise<void> {
    await this.#evaluate(saveScript);
  }

  /** Restores the snapshot. Call it before each run. */
  async restore(): Promise<void> {
    await this.#database.run([["CLIENT", "KILL", "TYPE", "normal"]]);
    await this.#evaluate(restoreScript);
  }

  /** Returns the keys that `isWanted` accepts, with their values. */
  async read(limits: ReadLimits, isWanted: (key: string) => boolean): Promise<StoredTables> {
    const selection = { isWanted, databases: Array.from({ length: databases }, (_, index) => index) };
    return readRedisTables(this.#database, limits, selection);
  }

  async #evaluate(script: string): Promise<unknown> {
    return (await this.#database.run([["EVAL", script, 0]]))[0];
  }
}
