/**
 * The state that must outlive a worker, so that each tuple counts once:
 * how far a source was read, and which batch is under way. Source: TransactionalState of Storm 2.8's Trident.
 */

/**
 * Small texts by path, such as `words/coordinator`.
 * On a cluster they are in ZooKeeper under `transactional.zookeeper.root`, and outlive the topology.
 * A run without a cluster holds them in memory. Throws SL-ZK-UNREACHABLE if no server answers in time.
 */
export interface TransactionalState {
  get(path: string): Promise<string | null>;
  /** Writes a text. Only one task may write to this path. */
  set(path: string, text: string): Promise<void>;
  /**
   * Writes `after` only if the text is still `before` (null: there is none). Returns false if somebody else
   * has written. If a server's answer is lost, the path is read again to look for `after`.
   * So `after` must be a text that nobody else writes.
   */
  replace(path: string, before: string | null, after: string): Promise<boolean>;
  /** Removes a path with everything below it. It is no error if there is nothing. */
  remove(path: string): Promise<void>;
  /** Returns the sorted names directly below a path. */
  list(path: string): Promise<string[]>;
}

export class MemoryTransactionalState implements TransactionalState {
  private readonly texts = new Map<string, string>();

  get(path: string): Promise<string | null> {
    return Promise.resolve(this.texts.get(path) ?? null);
  }

  set(path: string, text: string): Promise<void> {
    this.texts.set(path, text);
    return Promise.resolve();
  }

  replace(path: string, before: string | null, after: string): Promise<boolean> {
    const isFree = (this.texts.get(path) ?? null) === before;
    if (isFree) this.texts.set(path, after);
    return Promise.resolve(isFree);
  }

  remove(path: string): Promise<void> {
    for (const key of [...this.texts.keys()]) if (key === path || key.startsWith(`${path}/`)) this.texts.delete(key);
    return Promise.resolve();
  }

  list(path: string): Promise<string[]> {
    const below = [...this.texts.keys()].filter((key) => key.startsWith(`${path}/`));
    return Promise.resolve([...new Set(below.map((key) => key.slice(path.length + 1).split("/", 1)[0] ?? ""))].sort());
  }
}
