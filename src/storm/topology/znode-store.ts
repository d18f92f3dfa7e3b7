/**
 * Stores keys and values of any size in the `TransactionalState`, with atomic writes. A state in it has exactly the
 * lifetime of its sources' positions (docs/design/state.md).
 *
 * One znode is the index, and holds the short values. A long value is cut into child znodes that never change. A write
 * first creates those, and then replaces the index with a compare-and-set, so it takes effect as a whole or not at all.
 * Each write rewrites the index, so a store should have a few hundred keys at most, and one writer at a time.
 */
import type { Database, Runtime } from "../../runtime/index.ts";
import type { TransactionalState } from "./transactional-state.ts";
import { retryDuringOutage } from "./zookeeper-outage.ts";

/** Longer values get znodes of their own. */
const inlineCharsMax = 200;
/** A character takes up to three bytes, and ZooKeeper's default limit for a znode is 1 MB. */
const pieceCharsMax = 256 * 1024;

/** A short value, or the names of the znodes that hold a long one. */
type Entry = string | readonly string[];
type Changes = ReadonlyMap<string, string | undefined>;

interface Index {
  /** The znode's content, or null if it doesn't exist. */
  readonly text: string | null;
  readonly entries: ReadonlyMap<string, Entry>;
}

/** Every method waits out an outage of ZooKeeper, and throws its other errors. */
export class ZnodeStore implements Pick<Database, "get" | "write" | "writeIf" | "scan" | "close"> {
  readonly #runtime: Runtime;
  readonly #state: TransactionalState;
  readonly #path: string;
  /** Makes the names of this writer's znodes, and its indexes, unique. */
  readonly #writer: string;
  #names = 0;
  #index: Index | null = null;
  #isSwept = false;

  constructor(runtime: Runtime, state: TransactionalState, path: string) {
    this.#runtime = runtime;
    this.#state = state;
    this.#path = path;
    this.#writer = Buffer.from(runtime.random.bytes(6)).toString("hex");
  }

  async get(keys: readonly string[]): Promise<readonly (string | undefined)[]> {
    const { entries } = await this.#loadIndex();
    return Promise.all(keys.map((key) => this.#readValue(entries.get(key))));
  }

  async scan(prefix: string): Promise<ReadonlyMap<string, string>> {
    const keys = [...(await this.#loadIndex()).entries.keys()].filter((key) => key.startsWith(prefix));
    const values = await this.get(keys);
    return new Map(keys.map((key, index) => [key, values[index] as string]));
  }

  async write(changes: Changes): Promise<void> {
    await this.writeIf(new Map(), changes);
  }

  async writeIf(expected: Changes, changes: Changes): Promise<boolean> {
    // An attempt fails only if another writer has succeeded.
    for (;;) {
      const found = await this.get([...expected.keys()]);
      if (![...expected.values()].every((value, index) => value === found[index])) return false;
      if (await this.#tryWrite(await this.#loadIndex(), changes)) return true;
    }
  }

  async close(): Promise<void> {}

  async #tryWrite(before: Index, changes: Changes): Promise<boolean> {
    // If this write succeeds, no unfinished write of an earlier writer can, so their znodes are garbage.
    const existing = this.#isSwept ? listNames(before.entries) : await this.#call((state) => state.list(this.#path));
    const entries = new Map(before.entries);
    for (const [key, value] of changes) {
      if (value === undefined) entries.delete(key);
      else entries.set(key, await this.#writeValue(value));
    }
    const text = JSON.stringify({ write: this.#createName(), entries: [...entries] });
    this.#index = null;
    if (!(await this.#call((state) => state.replace(this.#path, before.text, text)))) return false;
    this.#index = { text, entries };
    this.#isSwept = true;
    const used = new Set(listNames(entries));
    const garbage = existing.filter((name) => !used.has(name));
    await Promise.all(garbage.map((name) => this.#call((state) => state.remove(`${this.#path}/${name}`))));
    return true;
  }

  async #loadIndex(): Promise<Index> {
    if (this.#index !== null) return this.#index;
    const text = await this.#call((state) => state.get(this.#path));
    // The znode is empty if it was only created as the parent of a value.
    const { entries } = JSON.parse(text || "{}") as { readonly entries?: readonly [string, Entry][] };
    this.#index = { text, entries: new Map(entries) };
    return this.#index;
  }

  /** Returns undefined also if a later writer has removed the value. */
  async #readValue(entry: Entry | undefined): Promise<string | undefined> {
    if (typeof entry !== "object") return entry;
    const pieces = await Promise.all(entry.map((name) => this.#call((state) => state.get(`${this.#path}/${name}`))));
    return pieces.includes(null) ? undefined : pieces.join("");
  }

  async #writeValue(value: string): Promise<Entry> {
    if (value.length <= inlineCharsMax) return value;
    const names: string[] = [];
    for (let start = 0; start < value.length;) {
      const end = start + pieceCharsMax;
      const splitsCharacter = (value.codePointAt(end - 1) ?? 0) > 0xffff;
      const piece = value.slice(start, splitsCharacter ? end - 1 : end);
      const name = this.#createName();
      await this.#call((state) => state.set(`${this.#path}/${name}`, piece));
      names.push(name);
      start += piece.length;
    }
    return names;
  }

  #createName(): string {
    return `${this.#writer}-${++this.#names}`;
  }

  #call<T>(work: (state: TransactionalState) => Promise<T>): Promise<T> {
    return retryDuringOutage(this.#runtime, () => work(this.#state));
  }
}

function listNames(entries: Index["entries"]): string[] {
  return [...entries.values()].flatMap((entry) => (typeof entry === "string" ? [] : entry));
}
