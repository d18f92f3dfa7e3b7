/**
 * Stores on disk what neither engine has during a migration: the topologies as they were submitted, and people's own blobs. Each file is
 * deleted when the cluster has its content again. So a migration that fails halfway loses nothing.
 */
import { namesIn, type Runtime, readJson, replaceFile, writeJson } from "../../src/base/index.ts";
import type { Conf } from "../../src/topology/index.ts";
import { gzipThrift, StormTopology } from "../../src/wire/thrift/index.ts";

export interface KeptTopology {
  readonly name: string;
  readonly status: "ACTIVE" | "INACTIVE";
  readonly conf: Conf;
  readonly topology: StormTopology;
  readonly credentials?: Readonly<Record<string, string>>;
  /** The code archive, which Storm calls a jar. */
  readonly archive: Uint8Array<ArrayBuffer>;
}

type Said = Pick<KeptTopology, "status" | "conf" | "credentials">;

const thrift = gzipThrift(StormTopology);
/** Topology names have no dot, so no two topologies share a file. */
const endings = { conf: ".conf.json", topology: ".topology", archive: ".jar" } as const;

export class Kept {
  /** The folder, with `topologies` and `blobs` below it. */
  readonly folder: string;
  readonly #runtime: Runtime;

  /** The files are in the cluster folder's `migration`. */
  constructor(runtime: Runtime, clusterFolder: string) {
    this.#runtime = runtime;
    this.folder = `${clusterFolder}/migration`;
  }

  /** Returns the sorted names. */
  async topologies(): Promise<string[]> {
    const names = await this.#list("topologies");
    return names.flatMap((name) => (name.endsWith(endings.conf) ? [name.slice(0, -endings.conf.length)] : [])).sort();
  }

  /** The conf file is written last. A topology without it does not count, so each is stored completely or not at all. */
  async keepTopology({ name, topology, archive, ...said }: KeptTopology): Promise<void> {
    await this.#write("topologies", `${name}${endings.archive}`, archive);
    await this.#write("topologies", `${name}${endings.topology}`, thrift.encode(topology));
    await this.#write("topologies", `${name}${endings.conf}`, Buffer.from(`${writeJson(said)}\n`));
  }

  async topology(name: string): Promise<KeptTopology> {
    const read = (ending: string) => this.#read("topologies", `${name}${ending}`);
    const said = readJson(Buffer.from(await read(endings.conf)).toString()) as Said;
    const topology = thrift.decode(await read(endings.topology));
    return { name, ...said, topology, archive: new Uint8Array(await read(endings.archive)) };
  }

  async dropTopology(name: string): Promise<void> {
    for (const ending of Object.values(endings)) await this.#remove("topologies", `${name}${ending}`);
  }

  /** Returns the keys. */
  async blobs(): Promise<string[]> {
    const names = await this.#list("blobs");
    return names.flatMap((name) =>
      name.endsWith(".blob") ? [decodeURIComponent(name.slice(0, -".blob".length))] : [],
    );
  }

  keepBlob(key: string, bytes: Uint8Array): Promise<void> {
    return this.#write("blobs", `${encodeURIComponent(key)}.blob`, bytes);
  }

  blob(key: string): Promise<Uint8Array> {
    return this.#read("blobs", `${encodeURIComponent(key)}.blob`);
  }

  dropBlob(key: string): Promise<void> {
    return this.#remove("blobs", `${encodeURIComponent(key)}.blob`);
  }

  /** Deletes the folder, once the cluster has everything again. */
  async close(): Promise<void> {
    await this.#runtime.fs.remove(this.folder);
  }

  #list(what: string): Promise<string[]> {
    return namesIn(this.#runtime.fs, `${this.folder}/${what}`);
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
