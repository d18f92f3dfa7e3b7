/**
 * A Redis that belongs to one check of a Java program.
 * Jedis reaches no other, and each run begins with what `main` has written.
 */
import { startPrivateServer } from "../../../../provision/services/index.ts";
import { type Database, type Runtime, Scope } from "../../../runtime/index.ts";
import type { CallRedirects } from "../../../storm/java/program/index.ts";
import { readRedisTables } from "../../../storm/results/stored/index.ts";
import type { ResultObject } from "../../../storm/results/values.ts";
import { storedLimits } from "../limits.ts";
import { toRedisContent } from "./redis-content.ts";

const owner = "stormlab/check/RedirectedJedis";

/** All versions of Jedis from 2.1 to 5.1 connect through these calls. */
export const jedisRedirects: CallRedirects = new Map([
  [
    "java/net/Socket.connect:(Ljava/net/SocketAddress;I)V",
    { owner, name: "connect", descriptor: "(Ljava/net/Socket;Ljava/net/SocketAddress;I)V" },
  ],
  [
    "java/net/Socket.getOutputStream:()Ljava/io/OutputStream;",
    { owner, name: "getOutputStream", descriptor: "(Ljava/net/Socket;)Ljava/io/OutputStream;" },
  ],
  [
    "java/net/InetAddress.getAllByName:(Ljava/lang/String;)[Ljava/net/InetAddress;",
    { owner, name: "getAllByName", descriptor: "(Ljava/lang/String;)[Ljava/net/InetAddress;" },
  ],
]);

/** Programs may use Redis's usual databases. One more keeps the copy of what `main` has written. */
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

export class PrivateRedis implements AsyncDisposable {
  /** It tells RedirectedJedis.java the port. */
  readonly jvmOption: string;
  readonly #scope: Scope;
  readonly #database: Database;

  private constructor(scope: Scope, database: Database, port: number) {
    this.jvmOption = `-Dstorm-lab.check.redis=${port}`;
    this.#scope = scope;
    this.#database = database;
  }

  /** `folder` exists. Throws SL-SERVICE-MISSING and SL-SERVICE-START. */
  static async start(runtime: Runtime, folder: string, signal: AbortSignal): Promise<PrivateRedis> {
    const scope = new Scope(runtime);
    return scope.start(async () => {
      const args = ["--databases", `${databases + 1}`];
      const port = await startPrivateServer(runtime, scope, {
        server: "redis",
        folder: `${folder}/redis`,
        args,
        signal,
      });
      const database = scope.own(await runtime.databases.open(`redis://127.0.0.1:${port}`), (each) => each.close());
      return new PrivateRedis(scope, database, port);
    });
  }

  /** Call it after `main`. */
  async save(): Promise<void> {
    await this.#evaluate(saveScript);
  }

  /** Call it before each run. */
  async restore(): Promise<void> {
    await this.#database.run([["CLIENT", "KILL", "TYPE", "normal"]]);
    await this.#evaluate(restoreScript);
  }

  /** Returns the keys that `isWanted` accepts, with their values. */
  async read(isWanted: (key: string) => boolean): Promise<ResultObject> {
    const selection = { isWanted, databases: Array.from({ length: databases }, (_, index) => index) };
    return toRedisContent((await readRedisTables(this.#database, storedLimits, selection)).tables);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#scope.close();
  }

  async #evaluate(script: string): Promise<unknown> {
    return (await this.#database.run([["EVAL", script, 0]]))[0];
  }
}
