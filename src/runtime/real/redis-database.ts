/**
 * A key-value database in Redis, using ioredis. This file, not ioredis, controls reconnection and retries.
 *
 * Each write transaction watches a "fence" key. If the transaction gets no response, the next request changes that key
 * first, so that Redis discards the transaction if it arrives late.
 */

import { randomUUID } from "node:crypto";
import { Redis } from "ioredis";
import { hiddenText, isStormLabError } from "../../platform/base/index.ts";
import type { RedisAddress } from "../databases/address.ts";
import {
  databaseEvictsError,
  databaseFenceRefusedError,
  databaseIsReplicaError,
  databasePartlyRefusedError,
  databaseRefusedError,
  databaseTimeoutMs,
  databaseUnreachableError,
  unknownPasswordError,
} from "../databases/errors.ts";
import { pause } from "../pause.ts";
import type { Database, ScanPage, Statement } from "../runtime.ts";
import {
  executeTransaction,
  invalidateWatches,
  isErrorReply,
  isReadCommand,
  isReplicaReply,
  isTemporaryReply,
  readEvictionPolicy,
  scanPrefix,
  scanPrefixPage,
  toWriteCommands,
  watchValues,
} from "./redis-commands.ts";
import { realClock, realTimers } from "./time.ts";

const reconnectMs = 100;

/** One try of a request, on one connection. */
interface Attempt {
  readonly redis: Redis;
  /** Resets the attempt's timeout after it has made progress. */
  restartTimeout(): void;
}

export class RedisDatabase implements Database {
  readonly #address: RedisAddress;
  #connection: Redis | null = null;
  /** The fence key watched by a transaction that got no response, and that may still reach the server. */
  #openFence: string | null = null;
  /** True once the server has confirmed that this user may use fence keys. */
  #isFenceAllowed = false;
  /**
   * The server's policy if it may evict keys that never expire. Null means that it does not, or that the policy is
   * unknown.
   */
  #evictionPolicy: string | null = null;

  private constructor(address: RedisAddress) {
    this.#address = address;
  }

  static async open(address: RedisAddress): Promise<RedisDatabase> {
    const database = new RedisDatabase(address);
    await database
      .#request(({ redis }) => redis.ping())
      .catch(async (error: unknown) => {
        await database.close();
        const isHidden = address.password === hiddenText && isStormLabError(error, "SL-DATABASE-REFUSED");
        throw isHidden ? unknownPasswordError(address.shown) : error;
      });
    return database;
  }

  async get(keys: readonly string[]): Promise<readonly (string | undefined)[]> {
    const values = await this.#request(({ redis }) => redis.mget([...keys]));
    return values.map((value) => value ?? undefined);
  }

  async write(changes: ReadonlyMap<string, string | undefined>): Promise<void> {
    await this.writeIf(new Map(), changes);
  }

  async writeIf(
    expected: ReadonlyMap<string, string | undefined>,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<boolean> {
    this.#refuseEviction();
    return (await this.#execute(toWriteCommands(changes), expected)) !== null;
  }

  async scan(prefix: string): Promise<ReadonlyMap<string, string>> {
    this.#refuseEviction();
    return this.#request(({ redis, restartTimeout }) => scanPrefix(redis, prefix, restartTimeout));
  }

  scanPage(prefix: string, cursor: string | null): Promise<ScanPage> {
    return this.#request(({ redis }) => scanPrefixPage(redis, prefix, cursor));
  }

  async run(commands: readonly Statement[]): Promise<readonly unknown[]> {
    return (await this.#execute(commands, new Map())) ?? [];
  }

  async close(): Promise<void> {
    this.#disconnect();
  }

  /** Returns the replies, or null if a key does not have its expected value. */
  async #execute(
    commands: readonly Statement[],
    expected: ReadonlyMap<string, string | undefined>,
  ): Promise<readonly unknown[] | null> {
    const results = await this.#request(async ({ redis }) => {
      // Read-only commands are safe to retry, so they need no fence.
      if (expected.size === 0 && commands.length > 0 && commands.every(isReadCommand))
        return executeTransaction(redis, commands);
      // Prefix the fence with one of the user's keys, so that it matches the user's ACL key patterns.
      const fence = `${commands[0]?.[1] ?? [...expected.keys()][0] ?? ""}:fence:${randomUUID()}`;
      await this.#watchFence(redis, fence);
      if (!(await watchValues(redis, expected))) return null;
      this.#openFence = fence;
      const executed = await executeTransaction(redis, commands).catch((error: unknown) => {
        // Without a reply the transaction may have been executed, so it is never sent again.
        if (!isErrorReply(error)) throw databaseUnreachableError(this.#address.shown, error);
        this.#openFence = null;
        throw error;
      });
      this.#openFence = null;
      if (executed === null) throw new Error("Redis discarded the transaction");
      return executed;
    });
    if (results === null) return null;
    const refusals = new Map(results.flatMap(([error], index) => (error === null ? [] : [[index, error] as const])));
    if (refusals.size > 0) throw databasePartlyRefusedError(this.#address.shown, refusals);
    return results.map(([, reply]) => reply);
  }

  /** Throws if the server may evict keys. Only states are checked, because a sink may deliberately write to a cache. */
  #refuseEviction(): void {
    const { allowsEviction, shown } = this.#address;
    if (this.#evictionPolicy !== null && !allowsEviction) throw databaseEvictsError(shown, this.#evictionPolicy);
  }

  /**
   * Watches the fence key. The first write also checks the permission to change that key, so that a missing permission
   * is reported early, and not only after a lost connection.
   */
  async #watchFence(redis: Redis, fence: string): Promise<void> {
    try {
      if (!this.#isFenceAllowed) await invalidateWatches(redis, fence);
      await redis.watch(fence);
      this.#isFenceAllowed = true;
    } catch (error) {
      const isDenied = isErrorReply(error) && error.message.startsWith("NOPERM");
      throw isDenied ? databaseFenceRefusedError(this.#address.shown, error) : error;
    }
  }

  /**
   * Retries `operation` on new connections until the timeout. Stops if Redis rejects it, or it throws a StormLabError.
   */
  async #request<T>(operation: (attempt: Attempt) => Promise<T>): Promise<T> {
    const { shown } = this.#address;
    const endMs = realClock.monotonicMs() + databaseTimeoutMs;
    let reason: unknown;
    do {
      try {
        return await this.#attempt(operation, endMs);
      } catch (error) {
        if (isStormLabError(error, "SL-DATABASE-REFUSED")) throw error;
        if (isErrorReply(error) && !isTemporaryReply(error)) throw databaseRefusedError(shown, error);
        // After a failover, a new connection to the same name may reach the new master.
        this.#disconnect();
        if (isStormLabError(error)) throw error;
        // Keep the previous error if this attempt was only cut off by our own timeout.
        if (reason === undefined || realClock.monotonicMs() < endMs - reconnectMs) reason = error;
      }
      await pause(realTimers, reconnectMs);
    } while (realClock.monotonicMs() < endMs);
    throw isReplicaReply(reason) ? databaseIsReplicaError(shown, reason) : databaseUnreachableError(shown, reason);
  }

  /** Runs one attempt. At `endMs`, the connection is closed, which fails all pending calls. */
  async #attempt<T>(operation: (attempt: Attempt) => Promise<T>, endMs: number): Promise<T> {
    const isNew = this.#connection?.status !== "ready";
    const redis = isNew || this.#connection === null ? this.#createConnection() : this.#connection;
    let timer = realTimers.after(endMs - realClock.monotonicMs(), () => redis.disconnect());
    const restartTimeout = (): void => {
      timer.cancel();
      timer = realTimers.after(databaseTimeoutMs, () => redis.disconnect());
    };
    try {
      if (isNew) await this.#connect(redis);
      // An abandoned transaction must not be executed after newer requests.
      if (this.#openFence !== null) await invalidateWatches(redis, this.#openFence);
      this.#openFence = null;
      return await operation({ redis, restartTimeout });
    } finally {
      timer.cancel();
    }
  }

  async #connect(redis: Redis): Promise<void> {
    // Keeps the system's error; ioredis itself reports only that the connection is closed.
    let failure: unknown;
    redis.on("error", (error) => {
      failure = error;
    });
    try {
      await redis.connect();
      await this.#select(redis);
      this.#evictionPolicy = await readEvictionPolicy(redis);
      this.#connection = redis;
    } catch (error) {
      redis.disconnect();
      throw failure ?? error;
    }
  }

  /**
   * Selects the database. If that fails with NOAUTH, it logs in with the password alone, because Redis before 6.0
   * rejects AUTH with a user name, and ioredis then continues unauthenticated.
   */
  async #select(redis: Redis): Promise<void> {
    const { index, password } = this.#address;
    try {
      await redis.select(index);
    } catch (error) {
      if (password === undefined || !isErrorReply(error) || !error.message.startsWith("NOAUTH")) throw error;
      await redis.auth(password);
      await redis.select(index);
    }
  }

  #disconnect(): void {
    this.#connection?.disconnect();
    this.#connection = null;
  }

  #createConnection(): Redis {
    const { host, port, user, password } = this.#address;
    return new Redis({
      host,
      port,
      ...(user === undefined || user === "default" ? {} : { username: user }),
      ...(password === undefined ? {} : { password }),
      lazyConnect: true,
      enableOfflineQueue: false,
      // Skip the ready check, because it needs INFO, which the ACL rule `-@dangerous` forbids. A server that is still
      // loading says so in its error replies.
      enableReadyCheck: false,
      retryStrategy: null,
      disableClientInfo: true,
      disconnectTimeout: 0,
    });
  }
}
