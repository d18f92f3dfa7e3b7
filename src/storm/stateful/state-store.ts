/** Defines the key-value store in which states survive a worker restart. Keys and values are strings. */
import type { Database } from "../../runtime/index.ts";

export type StateStore = Pick<Database, "get" | "write" | "writeIf" | "scan" | "close">;

/** An in-memory store, which lasts only as long as its process or task. */
export class MemoryStore<T = string> {
  protected readonly values = new Map<string, T>();

  get(keys: readonly string[]): Promise<readonly (T | undefined)[]> {
    return Promise.resolve(keys.map((key) => this.values.get(key)));
  }

  write(changes: ReadonlyMap<string, T | undefined>): Promise<void> {
    for (const [key, value] of changes) {
      if (value === undefined) this.values.delete(key);
      else this.values.set(key, value);
    }
    return Promise.resolve();
  }

  async writeIf(
    expected: ReadonlyMap<string, T | undefined>,
    changes: ReadonlyMap<string, T | undefined>,
  ): Promise<boolean> {
    for (const [key, value] of expected) if (this.values.get(key) !== value) return false;
    await this.write(changes);
    return true;
  }

  scan(prefix: string): Promise<ReadonlyMap<string, T>> {
    return Promise.resolve(new Map([...this.values].filter(([key]) => key.startsWith(prefix))));
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}
