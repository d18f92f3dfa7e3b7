/**
 * Caches a watched read until its watch fires, because daemons poll the same few znodes every second and rarely find a
 * change. ZooKeeper sends a watch event before any response that reflects the change, so the cache never returns older
 * data than the client has already seen or written. Curator's caches rely on the same guarantee.
 */
import type { Clock } from "../../runtime/index.ts";
import type { NodeData, ZooKeeperClient } from "../../zookeeper/index.ts";
import type { Znodes } from "./znodes.ts";

type Watch = () => void;

/**
 * Pass this no-op watch to cache a read without being notified of changes. It is not registered on a missing node,
 * where it might never fire.
 */
export const cacheOnly: Watch = () => {};

/** The maximum age of a cached value, in case a watch is lost. Equals Storm's default `task.refresh.poll.secs`. */
const ageMsMax = 10_000;

interface Entry<T> {
  readonly watches: Set<Watch>;
  /** All reads of a path share this function, so that the client sets the watch once. */
  readonly onChange: Watch;
  last: { readonly value: T; readonly atMs: number; readonly connection: number } | null;
}

/** A read without a watch bypasses the cache. */
export class ZnodeCache {
  readonly #clock: Clock;
  readonly #client: ZooKeeperClient;
  readonly #znodes: Znodes;
  readonly #data = new Map<string, Entry<NodeData | null>>();
  readonly #children = new Map<string, Entry<readonly string[] | null>>();
  /** Counts connection state changes. Each one invalidates the cache, because no events arrive while disconnected. */
  #connection = 0;

  constructor(clock: Clock, client: ZooKeeperClient, znodes: Znodes) {
    this.#clock = clock;
    this.#client = client;
    this.#znodes = znodes;
    client.onState(() => void this.#connection++);
  }

  /** Returns the identical object on every cache hit. */
  read(path: string, watch?: Watch): Promise<NodeData | null> {
    if (watch === undefined) return this.#znodes.read(path);
    return this.#get(this.#data, path, watch, (onChange) =>
      watch === cacheOnly ? this.#client.getData(path, { watch: onChange }) : this.#znodes.read(path, onChange),
    );
  }

  /** Returns the sorted child names, or an empty list if the node does not exist. */
  async listChildren(path: string, watch?: Watch): Promise<string[]> {
    if (watch === undefined) return this.#znodes.listChildren(path);
    const names = await this.#get(this.#children, path, watch, async (onChange) => {
      if (watch !== cacheOnly) return this.#znodes.listChildren(path, onChange);
      return (await this.#client.getChildren(path, { watch: onChange }))?.children.toSorted() ?? null;
    });
    return [...(names ?? [])];
  }

  async #get<T>(entries: Map<string, Entry<T>>, path: string, watch: Watch, load: (onChange: Watch) => Promise<T>) {
    const entry = entries.get(path) ?? addEntry(entries, path);
    if (watch !== cacheOnly) entry.watches.add(watch);
    const atMs = this.#clock.monotonicMs();
    const connection = this.#connection;
    const { last } = entry;
    if (last?.connection === connection && atMs - last.atMs < ageMsMax) return last.value;
    const value = await load(entry.onChange);
    if (value !== null || watch !== cacheOnly) entry.last = { value, atMs, connection };
    else if (entry.watches.size === 0 && entries.get(path) === entry) entries.delete(path);
    return value;
  }
}

function addEntry<T>(entries: Map<string, Entry<T>>, path: string): Entry<T> {
  const watches = new Set<Watch>();
  const onChange = (): void => {
    if (entries.get(path) === entry) entries.delete(path);
    const due = [...watches];
    watches.clear();
    for (const watch of due) watch();
  };
  const entry: Entry<T> = { watches, onChange, last: null };
  entries.set(path, entry);
  return entry;
}
