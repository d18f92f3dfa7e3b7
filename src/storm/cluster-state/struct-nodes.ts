/**
 * Reads Storm's structs from znodes. Any ZooKeeper client may have written a node, so it can contain anything.
 * Unreadable nodes are skipped, and logged once per write.
 */
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import type { StructType } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { NodeData } from "../../zookeeper/index.ts";
import { decodeValue } from "./values.ts";
import type { ZnodeCache } from "./znode-cache.ts";

export interface FoundStruct<T> {
  /** Null if the data is unreadable. */
  readonly value: T | null;
  /** The znode's version. */
  readonly version: number;
}

/** The maximum number of unreadable nodes that are remembered as already logged. The oldest is forgotten first. */
const namedMax = 1000;

export class StructNodes {
  readonly #runtime: Runtime;
  readonly #znodes: ZnodeCache;
  readonly #isStrict: boolean;
  /** For each unreadable node, the transaction that wrote it. */
  readonly #named = new Map<string, number | bigint>();
  /** Caches decoded values, because decompressing and decoding cost more than the request. */
  readonly #decoded = new WeakMap<NodeData, unknown>();

  /** If `isStrict` is true, an unreadable node throws SL-STATE-VALUE. */
  constructor(runtime: Runtime, znodes: ZnodeCache, isStrict: boolean) {
    this.#runtime = runtime;
    this.#znodes = znodes;
    this.#isStrict = isStrict;
  }

  /** Returns null when there is no such node. */
  async find<T>(type: StructType<T>, path: string, watch?: () => void): Promise<FoundStruct<T> | null> {
    const node = await this.#znodes.read(path, watch);
    if (node === null) return null;
    const known = this.#decoded.get(node) as T | null | undefined;
    const value = known ?? this.tryDecode(path, node, (data) => decodeValue(type, data, path));
    if (watch !== undefined) this.#decoded.set(node, value);
    return { value, version: node.stat.version };
  }

  /** Returns null when there is no such node, or it is unreadable. */
  async get<T>(type: StructType<T>, path: string, watch?: () => void): Promise<T | null> {
    return (await this.find(type, path, watch))?.value ?? null;
  }

  /** Returns the existing nodes by name. An unreadable node is null. */
  async getAll<T>(
    type: StructType<T>,
    names: readonly string[],
    getPath: (name: string) => string,
    watch?: () => void,
  ): Promise<Map<string, T | null>> {
    const found = await Promise.all(names.map((name) => this.find(type, getPath(name), watch)));
    return new Map(names.flatMap((name, index) => (found[index] == null ? [] : [[name, found[index].value] as const])));
  }

  tryDecode<T>(path: string, { data, stat }: NodeData, read: (data: Buffer | null) => T): T | null {
    try {
      const value = read(data);
      this.#named.delete(path);
      return value;
    } catch (error) {
      if (this.#isStrict || !isStormLabError(error, "SL-STATE-VALUE")) throw error;
      this.logSkipped(path, stat.mzxid, getErrorMessage(error));
      return null;
    }
  }

  logSkipped(path: string, writtenBy: number | bigint, why: string): void {
    if (this.#named.get(path) === writtenBy) return;
    this.#named.delete(path);
    this.#named.set(path, writtenBy);
    const [oldest] = this.#named.keys();
    if (this.#named.size > namedMax && oldest !== undefined) this.#named.delete(oldest);
    this.#runtime.log.warn(`${why}: ignoring it; run storm-lab doctor for details`);
  }
}
