/**
 * Answers a watched read from memory until its watch fires. Daemons poll the same few znodes every second,
 * and hardly ever find a change. ZooKeeper sends a watch's event before any reply that shows the change, so a client
 * never sees older data here than it has seen or written elsewhere. Curator's caches rest on the same guarantee.
 */
import type { Clock } from "../../runtime/index.ts";
import type { NodeData, ZooKeeperClient } from "../../zookeeper/index.ts";
import type { Znodes } from "./znodes.ts";

type Watch = () => void;

/** The watch of a reader that only polls. A missing node is not watched for it, since that watch might never end. */
export const cacheOnly: Watch = () => {};

/** A lost watch hides a change for this long at most. It is Storm's default of `task.refresh.poll.secs`. */
const ageMsMax = 10_000;

interface Entry<T> {
  readonly watches: Set<Watch>;
  /** All reads of a path share this function, so that the client sets the watch once. */
  readonly onChange: Watch;
  last: { readonly value: T; readonly atMs: number; readonly connection: number } | null;
}

/** A read without a watch always asks ZooKeeper. */
export class ZnodeCache {
  readonly #clock: Clock;
  readonly #client: ZooKeeperClient;
  readonly #znodes: Znodes;
  readonly #data = new Map<string, Entry<NodeData | null>>();
  readonly #children = new Map<string, Entry<readonly string[] | null>>();
  /**
   * Counts the changes of the connection's state.
   * No event arrives without a connection, so each change makes all values stale.
   */
  #connection = 0;

  constructor(clock: Clock, client: ZooKeeperClient, znodes: Znodes) {
    this.#clock = clock;
    this.#client = client;
    this.#znodes = znodes;
    client.onState(() => void this.#connection++);
  }

  /** Returns the same object for as long as it comes from memory. */
  read(path: string, watch?: Watch): Promise<NodeData | null> {
    if (watch === undefined) return this.#znodes.read(path);
    return this.#get(this.#data, path, watch, (onChange) =>
      watch === cacheOnly ? this.#client.getData(path, { watch: onChange }) : this.#znodes.read(path, onChange),
    );
  }

  /** Returns the names sorted; none when there is no such node. */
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
