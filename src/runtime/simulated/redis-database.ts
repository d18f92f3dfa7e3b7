/**
 * Redis for the simulated world: a program that runs on one of the hosts, and the client that calls it over the
 * simulated network. It keeps its data like a real Redis with `appendfsync always`: what it has confirmed is still
 * there after a crash.
 */

import type { RedisAddress } from "../databases/address.ts";
import { databaseRefusedError, databaseTimeoutMs, databaseUnreachableError } from "../databases/errors.ts";
import type { Clock, Database, Links, RequestLink, ScanPage, Statement } from "../runtime.ts";
import type { Program } from "./process.ts";

/** Key-value pairs as sent in JSON, where null represents undefined. */
type Entries = readonly (readonly [key: string, value: string | null])[];

type RedisRequest =
  | { readonly get: readonly string[] }
  | { readonly write: Entries; readonly expected: Entries }
  | { readonly scan: string };

type Reply = { readonly value: unknown } | { readonly refused: string };

const defaultPort = "6379";
const maxBytes = 64 * 1024 * 1024;
/** A read-only request is retried after this time, in case the server has died. */
const retryMs = 1000;

/**
 * `world.start({ host: "db", program: redisServer })` starts the server `redis://db:6379/0`. An argument sets
 * another port. After a kill and a restart the server has its data again. All its numbered databases are the same one.
 */
export const redisServer: Program = async (runtime, [port = defaultPort]) => {
  const database = await runtime.databases.open(`sqlite:/var/lib/redis/${port}.db`);
  const handleBytes = async (question: Uint8Array): Promise<Uint8Array> =>
    encode(await executeRequest(database, decode(question)));
  await runtime.links.reply(`tcp://0.0.0.0:${port}`, handleBytes, maxBytes);
  return new Promise(() => {});
};

async function executeRequest(database: Database, question: RedisRequest): Promise<Reply> {
  try {
    if ("get" in question) return { value: (await database.get(question.get)).map((value) => value ?? null) };
    if ("scan" in question) return { value: [...(await database.scan(question.scan))] };
    return { value: await database.writeIf(toMap(question.expected), toMap(question.write)) };
  } catch (error) {
    return { refused: String(error) };
  }
}

export class SimulatedRedisDatabase implements Database {
  readonly #address: RedisAddress;
  readonly #clock: Clock;
  readonly #link: RequestLink;

  constructor(address: RedisAddress, links: Links, clock: Clock) {
    this.#address = address;
    this.#clock = clock;
    this.#link = links.request(`tcp://${address.host}:${address.port}`, maxBytes);
  }

  async get(keys: readonly string[]): Promise<readonly (string | undefined)[]> {
    const values = (await this.#request({ get: keys }, retryMs)) as (string | null)[];
    return values.map((value) => value ?? undefined);
  }

  async write(changes: ReadonlyMap<string, string | undefined>): Promise<void> {
    await this.writeIf(new Map(), changes);
  }

  async writeIf(
    expected: ReadonlyMap<string, string | undefined>,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<boolean> {
    return (await this.#request(
      { write: toEntries(changes), expected: toEntries(expected) },
      databaseTimeoutMs,
    )) as boolean;
  }

  async scan(prefix: string): Promise<ReadonlyMap<string, string>> {
    return new Map((await this.#request({ scan: prefix }, retryMs)) as [string, string][]);
  }

  async scanPage(prefix: string): Promise<ScanPage> {
    return { texts: await this.scan(prefix), cursor: null };
  }

  run([statement]: readonly Statement[]): Promise<readonly unknown[]> {
    return Promise.reject(databaseRefusedError(this.#address.shown, `ERR unknown command '${statement?.[0]}'`));
  }

  close(): Promise<void> {
    return this.#link.close();
  }

  /** Sends a request, and retries until the overall timeout. `timeoutMs` limits each attempt. */
  async #request(question: RedisRequest, timeoutMs: number): Promise<unknown> {
    const endMs = this.#clock.monotonicMs() + databaseTimeoutMs;
    do {
      const bytes = await this.#link.call(encode(question), timeoutMs);
      if (bytes !== null) {
        const reply = decode<Reply>(bytes);
        if ("refused" in reply) throw databaseRefusedError(this.#address.shown, reply.refused);
        return reply.value;
      }
    } while (this.#clock.monotonicMs() < endMs);
    throw databaseUnreachableError(this.#address.shown, "no answer");
  }
}

function toEntries(texts: ReadonlyMap<string, string | undefined>): Entries {
  return [...texts].map(([key, value]) => [key, value ?? null]);
}

function toMap(entries: Entries): ReadonlyMap<string, string | undefined> {
  return new Map(entries.map(([key, value]) => [key, value ?? undefined]));
}

function encode(message: RedisRequest | Reply): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(message));
}

function decode<T = RedisRequest>(bytes: Uint8Array): T {
  return JSON.parse(new TextDecoder().decode(bytes)) as T;
}
