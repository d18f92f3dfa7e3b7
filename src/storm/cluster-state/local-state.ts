/**
 * Keeps a daemon's own data on disk, in the files of Storm's LocalState. Each version is a file named by its number. An
 * empty file `<number>.version` marks a version as complete. Storm's daemons can read these files, and storm-lab can
 * read Storm's.
 */
import { getErrorMessage, SerialQueue } from "../../platform/base/index.ts";
import { LocalStateData, type StructType, type ThriftSerializedObject } from "../../platform/wire/thrift/index.ts";
import { listFolderIfExists, makeDurableDirectory, type Runtime, toShortageError } from "../../runtime/index.ts";

/** How many complete versions are kept, as in Storm. */
const versionsKept = 4;
const completeSuffix = ".version";
const javaPackage = "org.apache.storm.generated";

type Parts = ReadonlyMap<string, ThriftSerializedObject>;

interface StoredState {
  readonly parts: Parts;
  /** The complete versions, oldest first. */
  readonly versions: readonly number[];
}

export class LocalState {
  readonly #runtime: Runtime;
  readonly #directory: string;
  readonly #synced: boolean;
  #made = false;
  /** The result of the last successful `put`. It saves rereading the files, which no other process writes. */
  #written: StoredState | null = null;
  /** Caches the last version that was read. This is safe because a complete version never changes. */
  #lastRead: { readonly version: number; readonly parts: Parts } | null = null;
  /** Serializes updates, because each version contains all keys. */
  readonly #queue = new SerialQueue();

  /**
   * The first `put` creates the directory. Use `synced: false` for data that must survive a crash of the process but
   * not a power failure, such as a heartbeat.
   */
  constructor(runtime: Runtime, directory: string, options: { readonly synced?: boolean } = {}) {
    this.#runtime = runtime;
    this.#directory = directory;
    this.#synced = options.synced ?? true;
  }

  get<T>(key: string, type: StructType<T>): Promise<T | null> {
    return this.#queue.run(async () => {
      const part = (await this.#read()).get(key);
      return part === undefined ? null : type.decode(part.bits);
    });
  }

  /** Writes one key and keeps the others. The data is on stable storage when it resolves, if `synced` is true. */
  put<T>(key: string, type: StructType<T>, value: T): Promise<void> {
    return this.#queue.run(async () => {
      const parts = new Map(this.#written?.parts ?? (await this.#read()));
      parts.set(key, { name: `${javaPackage}.${type.name}`, bits: type.encode(value) });
      await this.#write(parts);
    });
  }

  /** Reads the newest readable version. */
  async #read(): Promise<Parts> {
    for (const version of (await this.#listVersions()).reverse()) {
      if (this.#lastRead?.version === version) return this.#lastRead.parts;
      const path = this.#getPath(version);
      try {
        const bytes = await this.#runtime.fs.readFile(path);
        if (bytes.length > 0) {
          this.#lastRead = { version, parts: LocalStateData.decode(bytes).serialized_parts };
          return this.#lastRead.parts;
        }
        this.#runtime.log.warn(`LocalState file '${path}' contained no data, resetting state`);
        return new Map();
      } catch (error) {
        // The process is short of resources. Falling back to the previous version would return stale data.
        if (toShortageError(error) !== null) throw error;
        this.#runtime.log.warn(
          `LocalState file '${path}' is corrupted, using the previous version: ${getErrorMessage(error)}`,
        );
      }
    }
    return new Map();
  }

  async #write(parts: Parts): Promise<void> {
    const { fs, clock } = this.#runtime;
    if (!this.#made)
      await (this.#synced ? makeDurableDirectory(fs, this.#directory) : fs.makeDirectory(this.#directory));
    this.#made = true;
    const versions = this.#written?.versions ?? (await this.#listVersions());
    this.#written = null;
    const version = Math.max(clock.nowMs(), (versions.at(-1) ?? 0) + 1);
    await this.#writeFile(this.#getPath(version), LocalStateData.encode({ serialized_parts: parts }));
    await this.#writeFile(this.#getPath(version) + completeSuffix, new Uint8Array());
    if (this.#synced) await fs.syncDirectory(this.#directory);
    const spare = Math.max(0, versions.length + 1 - versionsKept);
    for (const old of versions.slice(0, spare)) {
      await fs.remove(this.#getPath(old) + completeSuffix);
      await fs.remove(this.#getPath(old));
    }
    this.#written = { parts, versions: [...versions.slice(spare), version] };
  }

  async #writeFile(path: string, bytes: Uint8Array): Promise<void> {
    const file = await this.#runtime.fs.open(path, "create");
    try {
      await file.write(bytes, 0);
      if (this.#synced) await file.sync();
    } finally {
      await file.close();
    }
  }

  /** Returns the complete versions, oldest first. */
  async #listVersions(): Promise<number[]> {
    const names = new Set(await listFolderIfExists(this.#runtime.fs, this.#directory));
    return [...names]
      .filter((name) => /^\d+$/.test(name) && names.has(name + completeSuffix))
      .map(Number)
      .sort((a, b) => a - b);
  }

  #getPath(version: number): string {
    return `${this.#directory}/${version}`;
  }
}
