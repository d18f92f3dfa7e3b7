/**
 * Stores the topologies and user blobs on disk during a migration. Each file is deleted only after its content is back
 * in the cluster, so a failed migration loses nothing.
 */
import { readJson, writeJson } from "../../src/platform/base/index.ts";
import { gzipThrift, StormTopology } from "../../src/platform/wire/thrift/index.ts";
import { listFolderIfExists, type Runtime, replaceFile } from "../../src/runtime/index.ts";
import type { Conf } from "../../src/storm/topology/index.ts";

export interface SavedTopology {
  readonly name: string;
  readonly status: "ACTIVE" | "INACTIVE";
  readonly conf: Conf;
  readonly topology: StormTopology;
  readonly credentials?: Readonly<Record<string, string>>;
  /** The database to move SQLite states into if the migration to `engine` continues. Absent if they stay in SQLite. */
  readonly stateMove?: { readonly engine: string; readonly database: string };
  /** The code archive, which Storm calls a jar. */
  readonly archive: Uint8Array<ArrayBuffer>;
}

type TopologyMetadata = Pick<SavedTopology, "status" | "conf" | "credentials" | "stateMove">;

const thrift = gzipThrift(StormTopology);
/** The files of a saved topology. Topology names cannot contain a dot, so file names never collide. */
const extensions = { conf: ".conf.json", topology: ".topology", archive: ".jar", savepoint: ".savepoint" } as const;

export class MigrationStore {
  /** The folder, with `topologies` and `blobs` below it. */
  readonly folder: string;
  readonly #runtime: Runtime;

  /** The store is the `migration` subfolder of `clusterFolder`. */
  constructor(runtime: Runtime, clusterFolder: string) {
    this.#runtime = runtime;
    this.folder = `${clusterFolder}/migration`;
  }

  /** Creates the folder. Its existence marks an unfinished migration, even if it is empty. */
  open(): Promise<void> {
    return this.#runtime.fs.makeDirectory(this.folder);
  }

  /** True means that a migration has begun, and has not ended. */
  async isOpen(): Promise<boolean> {
    return (await this.#runtime.fs.stat(this.folder)) !== null;
  }

  /** Returns the sorted names. */
  async listTopologies(): Promise<string[]> {
    const names = await this.#list("topologies");
    return names
      .flatMap((name) => (name.endsWith(extensions.conf) ? [name.slice(0, -extensions.conf.length)] : []))
      .sort();
  }

  /** Saves a topology atomically: the conf file is written last, and a topology without it is ignored. */
  async keepTopology({ name, topology, archive, ...metadata }: SavedTopology): Promise<void> {
    // A savepoint from an earlier attempt is stale, because the topology has kept running.
    await this.#remove("topologies", `${name}${extensions.savepoint}`);
    await this.#write("topologies", `${name}${extensions.archive}`, archive);
    await this.#write("topologies", `${name}${extensions.topology}`, thrift.encode(topology));
    await this.#write("topologies", `${name}${extensions.conf}`, Buffer.from(`${writeJson(metadata)}\n`));
  }

  async readTopology(name: string): Promise<SavedTopology> {
    const read = (ending: string) => this.#read("topologies", `${name}${ending}`);
    const metadata = readJson(Buffer.from(await read(extensions.conf)).toString()) as TopologyMetadata;
    const topology = thrift.decode(await read(extensions.topology));
    return { name, ...metadata, topology, archive: new Uint8Array(await read(extensions.archive)) };
  }

  /** Returns the path of a topology's optional savepoint, which is written after `keepTopology`. */
  getSavepointPath(name: string): string {
    return `${this.folder}/topologies/${name}${extensions.savepoint}`;
  }

  async hasSavepoint(name: string): Promise<boolean> {
    return (await this.#runtime.fs.stat(this.getSavepointPath(name))) !== null;
  }

  /** Deletes a saved topology, starting with the conf file that marks it as complete. */
  async dropTopology(name: string): Promise<void> {
    for (const ending of Object.values(extensions)) await this.#remove("topologies", `${name}${ending}`);
  }

  /** Returns the keys of the saved blobs. */
  async listBlobs(): Promise<string[]> {
    const names = await this.#list("blobs");
    return names.flatMap((name) =>
      name.endsWith(".blob") ? [decodeURIComponent(name.slice(0, -".blob".length))] : [],
    );
  }

  keepBlob(key: string, bytes: Uint8Array): Promise<void> {
    return this.#write("blobs", `${encodeURIComponent(key)}.blob`, bytes);
  }

  readBlob(key: string): Promise<Uint8Array> {
    return this.#read("blobs", `${encodeURIComponent(key)}.blob`);
  }

  dropBlob(key: string): Promise<void> {
    return this.#remove("blobs", `${encodeURIComponent(key)}.blob`);
  }

  /** Deletes the folder, when nothing is left to do. */
  async close(): Promise<void> {
    await this.#runtime.fs.remove(this.folder);
  }

  #list(what: string): Promise<string[]> {
    return listFolderIfExists(this.#runtime.fs, `${this.folder}/${what}`);
  }

  #read(what: string, file: string): Promise<Uint8Array> {
    return this.#runtime.fs.readFile(`${this.folder}/${what}/${file}`);
  }

  async #write(what: string, file: string, bytes: Uint8Array): Promise<void> {
    await this.#runtime.fs.makeDirectory(`${this.folder}/${what}`);
    await replaceFile(this.#runtime.fs, `${this.folder}/${what}/${file}`, bytes);
  }

  #remove(what: string, file: string): Promise<void> {
    return this.#runtime.fs.remove(`${this.folder}/${what}/${file}`);
  }
}
