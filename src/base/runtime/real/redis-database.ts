/** Keeps keys and values in Redis, by the package ioredis. The package connects; this file decides when and how often. */

import { Redis } from "ioredis";
import { pause } from "../../pause.ts";
import type { RedisAddress } from "../databases/address.ts";
import { databaseAway, databaseEvicts, databasePatienceMs, databaseRefused } from "../databases/errors.ts";
import type { Database, Statement } from "../runtime.ts";
import { realClock, realTimers } from "./time.ts";

const reconnectMs = 100;

/** A script sees the database as it is at one moment. SCAN may name a key twice. */
const scanScript = `
  local found, cursor = {}, "0"
  repeat
    local page = redis.call("SCAN", cursor, "MATCH", ARGV[1], "COUNT", 1000, "TYPE", "string")
    cursor = page[1]
    for _, key in ipairs(page[2]) do
      found[#found + 1] = key
      found[#found + 1] = redis.call("GET", key)
    end
  until cursor == "0"
  return found
`;

export class RedisDatabase implements Database {
  readonly #address: RedisAddress;
  #connection: Redis | null = null;
  /** The last connection as the server names it: arguments for CLIENT KILL. */
  #lastConnection: readonly string[] = [];
  /** The server's policy if it may evict keys that never expire. Null: it does not, or does not say. */
  #evictionPolicy: string | null = null;

  private constructor(address: RedisAddress) {
    this.#address = address;
  }

  static async open(address: RedisAddress): Promise<RedisDatabase> {
    const database = new RedisDatabase(address);
    await database.#ask("again", (redis) => redis.ping());
    return database;
  }

  async get(keys: readonly string[]): Promise<readonly (string | undefined)[]> {
    const values = await this.#ask("again", (redis) => redis.mget([...keys]));
    return values.map((value) => value ?? undefined);
  }

  async write(changes: ReadonlyMap<string, string | undefined>): Promise<void> {
    this.#refuseEviction();
    await this.run([...changes].map(([key, value]) => (value === undefined ? ["DEL", key] : ["SET", key, value])));
  }

  async scan(prefix: string): Promise<ReadonlyMap<string, string>> {
    this.#refuseEviction();
    const pattern = `${prefix.replace(/[\\*?[\]]/g, "\\$&")}*`;
    const words = (await this.#ask("again", (redis) => redis.eval(scanScript, 0, pattern))) as string[];
    const found = new Map<string, string>();
    for (let i = 0; i < words.length; i += 2) found.set(words[i]!, words[i + 1]!);
    return found;
  }

  run(commands: readonly Statement[]): Promise<readonly unknown[]> {
    return this.#ask("once", async (redis) => {
      const transaction = redis.multi();
      for (const [name, ...words] of commands)
        transaction.call(name, ...words.map((word) => (word instanceof Uint8Array ? Buffer.from(word) : String(word))));
      return ((await transaction.exec()) ?? []).map(([error, reply]) => {
        if (error !== null) throw error;
        return reply;
      });
    });
  }

  async close(): Promise<void> {
    this.#connection?.disconnect();
  }

  /** Only states scan and write. A sink runs its own statements, and may fill a cache. */
  #refuseEviction(): void {
    const { allowsEviction, shown } = this.#address;
    if (this.#evictionPolicy !== null && !allowsEviction) throw databaseEvicts(shown, this.#evictionPolicy);
  }

  /** `once`: a call that was sent before the connection broke is not sent again. */
  async #ask<T>(how: "once" | "again", question: (redis: Redis) => Promise<T>): Promise<T> {
    const endMs = realClock.monotonicMs() + databasePatienceMs;
    for (;;) {
      const redis = await this.#connected(endMs);
      try {
        return await withinTime(redis, endMs, question(redis));
      } catch (error) {
        if (isAnswer(error)) throw databaseRefused(this.#address.shown, findReason(error));
        redis.disconnect();
        if (how === "once" || realClock.monotonicMs() >= endMs) throw databaseAway(this.#address.shown, error);
      }
    }
  }

  async #connected(endMs: number): Promise<Redis> {
    if (this.#connection?.status === "ready") return this.#connection;
    // Keeps the system's last error; ioredis itself only says that the connection is closed.
    let failure: unknown;
    for (;;) {
      const redis = this.#newConnection();
      redis.on("error", (error) => {
        failure = error;
      });
      try {
        await withinTime(redis, endMs, this.#begin(redis));
        this.#connection = redis;
        return redis;
      } catch (error) {
        redis.disconnect();
        failure ??= error;
      }
      if (isAnswer(failure)) throw databaseRefused(this.#address.shown, failure);
      if (realClock.monotonicMs() >= endMs) throw databaseAway(this.#address.shown, failure);
      await pause(realTimers, reconnectMs);
    }
  }

  #newConnection(): Redis {
    const { host, port, user, password } = this.#address;
    return new Redis({
      host,
      port,
      ...(user === undefined ? {} : { username: user }),
      ...(password === undefined ? {} : { password }),
      lazyConnect: true,
      enableOfflineQueue: false,
      retryStrategy: null,
      disableClientInfo: true,
      disconnectTimeout: 0,
    });
  }

  /**
   * Tells the server to end the last connection, so that nothing it still carries arrives after newer writes. The address is part of the
   * command because a restarted server numbers its connections anew.
   */
  async #begin(redis: Redis): Promise<void> {
    await redis.connect();
    await redis.select(this.#address.index);
    if (this.#lastConnection.length > 0) await redis.call("CLIENT", "KILL", ...this.#lastConnection);
    const [, id = "", address = ""] = /\bid=(\d+) addr=(\S+)/.exec(String(await redis.call("CLIENT", "INFO"))) ?? [];
    this.#lastConnection = ["ID", id, "ADDR", address];
    // A user may lack the right to ask this.
    const memory = await redis.info("memory").catch((error: unknown) => (isAnswer(error) ? "" : Promise.reject(error)));
    this.#evictionPolicy = /^maxmemory:[1-9]/m.test(memory)
      ? (/^maxmemory_policy:(allkeys\S*)/m.exec(memory)?.[1] ?? null)
      : null;
  }
}

/** A transaction with a refused command only says EXECABORT. ioredis 6.2 keeps the command's own error beside that. */
function findReason(error: unknown): unknown {
  return (error as { readonly previousErrors?: readonly unknown[] }).previousErrors?.[0] ?? error;
}

/** Ends the connection, and with it every open call, when the answer takes longer. */
async function withinTime<T>(redis: Redis, endMs: number, answer: Promise<T>): Promise<T> {
  const timer = realTimers.after(endMs - realClock.monotonicMs(), () => redis.disconnect());
  try {
    return await answer;
  } finally {
    timer.cancel();
  }
}

/** True when the server answered with an error. */
function isAnswer(error: unknown): boolean {
  return error instanceof Error && error.name === "ReplyError";
}
