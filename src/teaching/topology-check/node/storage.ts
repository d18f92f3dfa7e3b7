/**
 * Fakes the storage of storm-lab's own components for one run: states, ZooKeeper offsets, SQLite, Redis and Kafka. It
 * runs outside the workers, and leaves the user's real databases untouched.
 */

import { findRootCause } from "../../../connectors/index.ts";
import { type Database, parseDatabaseAddress, type Statement } from "../../../runtime/index.ts";
import { isEntriesTable, SqliteConnection } from "../../../runtime/real/foreign-code.ts";
import {
  copyObject,
  mergeByName,
  type ResultObject,
  type ResultValue,
  toResultValue,
} from "../../../storm/results/values.ts";
import { ChangelogState, MemoryStore, serializeValue } from "../../../storm/stateful/index.ts";
import { encodeKey, MemoryTransactionalState, type TransactionalState } from "../../../storm/topology/index.ts";
import type { KafkaCalls, RunKafka } from "../kafka/run-kafka.ts";
import { toRedisValue } from "../redis-value.ts";
import { nameState } from "../runner.ts";

export type StorageRequest =
  | { readonly kafka: keyof KafkaCalls; readonly args: readonly unknown[] }
  | { readonly address: null; readonly method: keyof TransactionalState; readonly args: readonly unknown[] }
  | {
      readonly address: string;
      readonly method: Exclude<keyof Database, "close" | "scanPage">;
      readonly args: readonly unknown[];
      /** The calling component. */
      readonly component: string;
    };

export type StorageResponse = { readonly value: unknown } | { readonly error: string };

/** Returns the statements that create the tables of the user's SQLite file. */
export type SchemaReader = (path: string) => Promise<readonly string[]>;

/** Matches the keys that are not results: the progress of checkpoints and batches, and Trident's changelogs. */
const bookkeepingKey =
  /\/(prepared|step|epoch|partitions|(transaction|epoch)\/\d+|changelog\/(layout|[\d/]*(head|\d)))$|__generation$|^[^/:]+\/_*identity\b/;
/** Matches the key of a journal, which stores open windows or the buffered tuples of a join. */
const journalKey = /:\["\$journal\//;
/** The head of a stateful bolt's changelog. */
const changelogHeadKey = /^(.*#\d+)\/changelog\/head$/s;

/** A value of a state, with the component that has written it. */
interface Entry {
  readonly text: string;
  readonly component: string;
}

export class Storage {
  readonly kafka: RunKafka;
  readonly #readSchema: SchemaReader;
  readonly #transactional = new MemoryTransactionalState();
  readonly #sqlite = new Map<string, Promise<SqliteConnection>>();
  readonly #redis = new Map<string, ResultObject>();
  /** The values of states, by address and key. */
  readonly #entries = new Map<string, Map<string, Entry>>();

  constructor(readSchema: SchemaReader, kafka: RunKafka) {
    this.kafka = kafka;
    this.#readSchema = readSchema;
  }

  async handle(request: StorageRequest): Promise<StorageResponse> {
    try {
      if ("kafka" in request)
        return { value: await Reflect.apply(this.kafka[request.kafka], this.kafka, request.args) };
      const { address, method, args } = request;
      if (address === null)
        return { value: await Reflect.apply(this.#transactional[method], this.#transactional, args) };
      if (method === "run") return { value: await this.#run(address, args[0] as Statement[]) };
      return { value: this.#access(request) };
    } catch (error) {
      return { error: findRootCause(error) };
    }
  }

  /** Returns `RunRecord.stored`, and frees the databases. */
  async close(): Promise<ResultObject> {
    const stored: Record<string, ResultValue[]> = {};
    const add = (name: string, value: ResultValue): void => {
      stored[name] = [...(stored[name] ?? []), value];
    };
    for (const [address, keys] of this.#redis) add(nameWrite(address, "run", ""), keys);
    for (const [address, opened] of this.#sqlite) {
      const connection = await opened;
      add(nameWrite(address, "run", ""), readTables(connection));
      connection.close();
    }
    for (const [address, entries] of this.#entries) {
      const states = new Map<string, ResultObject>();
      for (const [key, { text, component }] of [...entries, ...(await listChangelogRows(entries))]) {
        if (bookkeepingKey.test(key) || journalKey.test(key)) continue;
        const [, task = "", name = key] = /^(.*#\d+)\/value\/(.*)$/s.exec(key) ?? [];
        const state = states.get(`${component} ${task}`) ?? copyObject({});
        if (!states.has(`${component} ${task}`)) add(nameWrite(address, "write", component), state);
        states.set(`${component} ${task}`, state);
        state[name.replace(/^"(.*)"$/s, "$1")] = JSON.parse(text) as ResultValue;
      }
    }
    return { ...mergeByName([stored]), ...this.kafka.stored };
  }

  #access({ address, method, args, component }: Extract<StorageRequest, { address: string }>): unknown {
    const entries = this.#entries.get(address) ?? new Map<string, Entry>();
    this.#entries.set(address, entries);
    const argument = args.at(-1);
    if (method === "get") return (argument as string[]).map((key) => entries.get(key)?.text);
    if (method === "scan")
      return new Map(
        [...entries].filter(([key]) => key.startsWith(argument as string)).map(([key, { text }]) => [key, text]),
      );
    const expected = method === "writeIf" ? (args[0] as Map<string, string | undefined>) : [];
    for (const [key, text] of expected) if (entries.get(key)?.text !== text) return false;
    for (const [key, text] of argument as Map<string, string | undefined>) {
      if (text === undefined) entries.delete(key);
      else entries.set(key, { text, component });
    }
    return true;
  }

  async #run(address: string, statements: readonly Statement[]): Promise<readonly unknown[]> {
    const parsed = parseDatabaseAddress(address);
    if (parsed.kind === "redis") {
      const keys = this.#redis.get(address) ?? copyObject({});
      this.#redis.set(address, keys);
      return statements.map((statement) => runRedisCommand(keys, statement.map(String)));
    }
    const opened = this.#sqlite.get(address) ?? this.#openSqlite(parsed.path);
    this.#sqlite.set(address, opened);
    return (await opened).run(statements);
  }

  async #openSqlite(path: string): Promise<SqliteConnection> {
    const connection = new SqliteConnection(":memory:");
    connection.run((await this.#readSchema(path)).map((text) => [text]));
    return connection;
  }
}

/** Converts the changelogs of stateful bolts into the equivalent key-value rows. */
async function listChangelogRows(entries: ReadonlyMap<string, Entry>): Promise<(readonly [string, Entry])[]> {
  const heads = [...entries].filter(([key]) => changelogHeadKey.test(key));
  if (heads.length === 0) return [];
  const store = new MemoryStore();
  await store.write(new Map(Array.from(entries, ([key, { text }]) => [key, text])));
  const rows: (readonly [string, Entry])[] = [];
  for (const [headKey, { component }] of heads) {
    const name = headKey.replace(changelogHeadKey, "$1");
    for (const [key, value] of await ChangelogState.open({ store, prefix: `${name}/changelog` }, 0))
      rows.push([`${name}/value/${encodeKey(key)}`, { text: serializeValue(value), component }]);
  }
  return rows;
}

/** Returns the name of the store that a call modifies, as used in `RunRecord.stored` and `write` events. */
export function nameWrite(address: string, method: "run" | "write", component: string): string {
  return method === "run" ? parseDatabaseAddress(address).shown : nameState(component);
}

/** Implements the Redis commands that RedisStoreBolt sends. Set members map to true. */
function runRedisCommand(keys: ResultObject, [command, key = "", ...args]: readonly string[]): string {
  if (command === "SET") keys[key] = toRedisValue(args[0]);
  else if (command === "RPUSH") {
    keys[key] ??= [];
    (keys[key] as ResultValue[]).push(toRedisValue(args[0]));
  } else {
    keys[key] ??= copyObject({});
    const members = keys[key] as ResultObject;
    if (command === "HSET") members[args[0] ?? ""] = toRedisValue(args[1]);
    else members[args.at(-1) ?? ""] = args.length === 1 || toRedisValue(args.slice(0, -1).join(":"));
  }
  return "OK";
}

/** Reads all tables, omitting columns that contain only the auto-generated row id. */
export function readTables(connection: SqliteConnection): ResultObject {
  const query = (...statement: Statement) => connection.run([statement])[0] as Record<string, unknown>[];
  const tables = copyObject({});
  for (const { name, sql } of query(
    "SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'",
  )) {
    if (isEntriesTable(sql)) continue;
    const isNumbered = /autoincrement/i.test(String(sql));
    const columns = query("SELECT name, pk FROM pragma_table_info(?)", String(name)).filter(
      ({ pk }) => !isNumbered || pk === 0,
    );
    const rows = query(`SELECT * FROM "${String(name).replaceAll('"', '""')}"`);
    tables[String(name)] = rows.map((row) => columns.map((column) => toResultValue(row[String(column.name)])));
  }
  return tables;
}
