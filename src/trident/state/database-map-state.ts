/**
 * Keeps a state in a database, so that it outlives the topology: SQLite on one machine, Redis on several. Each value is
 * a string under its own key, and other programs can read it: `counts:["storm"]` is `3`. Source of the idea:
 * RedisMapState of Storm 2.8.
 */
import { readTaggedJson } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { fenceStore, openStateDatabase, type StateStore, serializeValue } from "../../storm/stateful/index.ts";
import { type Conf, isLocalRun, type TopologyContext, toSystemContext } from "../../storm/topology/index.ts";
import { type Backing, type CommitRecord, KeyedMapState } from "./map-state.ts";
import { replaceCommits, SavableRows, toCommitsPrefix, toRowsPrefix } from "./savable-rows.ts";
import { joinSavepoints } from "./saved-state.ts";
import type { Guarantee, MapState, StateFactory } from "./state.ts";
import { claimTridentState } from "./state-identity.ts";
import { getStateUse } from "./state-use.ts";

/** The number of recently used values that a task caches. A call with more keys bypasses the cache. */
const cacheSizeMax = 10_000;
/** Entries are evicted in bulk, because finding a Map's oldest key scans all deleted entries. */
const evictionCount = 1000;
/**
 * If a task has not written for this long, it checks whether the database has lost data. A database cannot be replaced
 * or restored within a shorter time.
 */
const recheckAfterMs = 1000;

/**
 * Keeps a state in a database, so that it outlives the topology. A value may be anything that a tuple can carry.
 * It is saved as JSON, with tags for `Map`, `Set`, `Date`, `bigint` and bytes.
 * An instance of a class comes back as a plain object.
 *
 * @example
 * new DatabaseMapStateFactory<number>("redis://localhost:6379/0", "counts");
 */
export class DatabaseMapStateFactory<T> implements StateFactory<MapState<T>> {
  /** The guarantee that the constructor was given. Default: `opaque`. */
  readonly guarantee: Guarantee;
  /** The state's name in its database. */
  readonly name: string;
  /** The address of the state's database. */
  readonly database: string;

  /**
   * `database`: `sqlite:/folder/file.db` or `redis://host:port/0`.
   * `name`: the state's name, which must be unique in the database.
   * `guarantee`: default `opaque`, which accepts every spout.
   */
  constructor(database: string, name: string, guarantee: Guarantee = "opaque") {
    this.database = database;
    this.name = name;
    this.guarantee = guarantee;
  }

  /** Opens one task's state. Throws SL-TRIDENT-PARTITIONS, SL-STATEFUL-FENCED and the errors of `openStateDatabase`. */
  async makeState(_conf: Conf, context: TopologyContext): Promise<MapState<T>> {
    const { name, guarantee } = this;
    const use = getStateUse(context);
    const partitions = context.getComponentTasks(context.thisComponentId).length;
    const isWriter = use !== null && use !== "static";
    const system = toSystemContext(context);
    const database = await openStateDatabase(system, this.database);
    system.addFailureCleanup(() => database.close());
    const opened = await claimTridentState(system, name, { address: this.database, store: database });
    let store: StateStore = database;
    const hasCommits = isWriter && guarantee !== "none";
    if (hasCommits) {
      const claimed = new Map([[`${name}/partitions`, String(partitions)]]);
      store = await fenceStore(store, { name, epochKey: `${name}/epoch/${context.thisTaskIndex}`, claimed });
    }
    const backing = new DatabaseBacking<T>(store, name, use, system.runtime.clock);
    const partition = context.thisTaskIndex;
    const rows = new SavableRows({
      database,
      store,
      timers: system.runtime.timers,
      name,
      topologyId: context.topologyId,
      partition,
      partitions,
      hasCommits,
    });
    if (isWriter) await joinSavepoints(system, name, rows, opened);
    const state = await KeyedMapState.open<T>({
      name,
      guarantee,
      backing,
      partition,
      partitions,
      isLocal: isLocalRun(system),
      onGap: system.reportError,
      ...(hasCommits && { replaceCommits: (commits) => replaceCommits(store, name, commits.map(formatValue)) }),
    });
    rows.readTxid = () => state.txid;
    return state;
  }
}

class DatabaseBacking<T> implements Backing<T> {
  private readonly database: StateStore;
  private readonly name: string;
  /**
   * Whether values are cached. False for a static state, which others write, and for a journal, which is rarely read.
   */
  private readonly isCached: boolean;
  private readonly cache = new Map<string, T | undefined>();
  /** Serializes a value. A journal rejects class instances, because they would become plain objects after a failure. */
  private readonly format: (value: unknown) => string;
  private readonly clock: Runtime["clock"];
  /** The time at which the task opened or last wrote the state. */
  private writtenMs: number;

  constructor(database: StateStore, name: string, use: ReturnType<typeof getStateUse>, clock: Runtime["clock"]) {
    this.clock = clock;
    this.writtenMs = clock.monotonicMs();
    this.isCached = use !== "static" && use !== "journal";
    this.format = use === "journal" ? serializeValue : formatValue;
    this.database = database;
    this.name = name;
  }

  async get(keys: readonly string[]): Promise<readonly (T | undefined)[]> {
    if (keys.length > cacheSizeMax || !this.isCached) return this.read(keys);
    const missing: string[] = [];
    const values = keys.map((key) => {
      const value = this.cache.get(key);
      if (value !== undefined || this.cache.has(key)) this.cacheValue(key, value);
      else missing.push(key);
      return value;
    });
    if (missing.length === 0) return values;
    const found = await this.read(missing);
    let next = 0;
    return keys.map((key, index) => {
      if (key !== missing[next]) return values[index];
      this.cacheValue(key, found[next]);
      return found[next++];
    });
  }

  async write(changes: ReadonlyMap<string, T | undefined>, commit: CommitRecord<T> | null): Promise<void> {
    const texts = new Map<string, string | undefined>();
    for (const [key, value] of changes)
      texts.set(this.toStoreKey(key), value === undefined ? undefined : this.format(value));
    if (commit !== null) texts.set(`${this.commitsPrefix}${commit.partition}`, formatValue(commit));
    try {
      await this.database.write(texts);
    } catch (error) {
      // Clear the cache, because the write may have succeeded despite the error.
      this.cache.clear();
      throw error;
    }
    this.writtenMs = this.clock.monotonicMs();
    // Do not cache a batch that is larger than the cache, because its values would only evict each other.
    if (changes.size > cacheSizeMax || !this.isCached) this.cache.clear();
    else for (const [key, value] of changes) this.cacheValue(key, value);
  }

  async hasLost({ partition, txid }: CommitRecord<T>): Promise<boolean> {
    if (this.clock.monotonicMs() - this.writtenMs < recheckAfterMs) return false;
    const [text] = await this.database.get([`${this.commitsPrefix}${partition}`]);
    if ((parseValue<CommitRecord<T>>(text)?.txid ?? 0) >= txid) return false;
    this.cache.clear();
    // The empty write fails if a newer topology has taken over the state. That case is not a data loss.
    return this.database.writeIf(new Map(), new Map());
  }

  async readCommits(): Promise<readonly CommitRecord<T>[]> {
    return [...(await this.database.scan(this.commitsPrefix)).values()].map(
      (text) => readTaggedJson(text) as CommitRecord<T>,
    );
  }

  close(): Promise<void> {
    return this.database.close();
  }

  private get commitsPrefix(): string {
    return toCommitsPrefix(this.name);
  }

  private async read(keys: readonly string[]): Promise<readonly (T | undefined)[]> {
    const texts = await this.database.get(keys.map((key) => this.toStoreKey(key)));
    return texts.map(parseValue<T>);
  }

  private toStoreKey(key: string): string {
    return toRowsPrefix(this.name) + key;
  }

  private cacheValue(key: string, value: T | undefined): void {
    this.cache.delete(key);
    this.cache.set(key, value);
    if (this.cache.size <= cacheSizeMax) return;
    for (const oldest of this.cache.keys()) {
      if (this.cache.size <= cacheSizeMax - evictionCount) break;
      this.cache.delete(oldest);
    }
  }
}

/** Serializes a value. A class instance is serialized as `JSON.stringify` would. */
function formatValue(value: unknown): string {
  // Fast path for counts. Zero is excluded, because -0 needs a tag.
  if (Number.isInteger(value) && value !== 0) return String(value);
  return serializeValue(value, keepPart);
}

function keepPart(part: unknown): unknown {
  return part;
}

function parseValue<T>(text: string | undefined): T | undefined {
  return text === undefined ? undefined : (readTaggedJson(text) as T);
}
