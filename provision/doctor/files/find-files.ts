/** Finds each zoo.cfg and storm.yaml in the files and folders that the user names. */
import { exitCodes, StormLabError, suggest } from "../../../src/platform/base/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";

export interface NamedFiles {
  /** A missing zoo.cfg is also listed if its folder has only ZooKeeper's example. */
  readonly zooConfigs: readonly string[];
  readonly stormYamls: readonly string[];
}

/** The tutorial's `zk-cluster/8001/conf/zoo.cfg` is three levels down. */
const depthMax = 5;
/** A home folder has more entries. The user must then name a smaller folder. */
const entriesMax = 20_000;

/** `paths` are absolute. Throws SL-DOCTOR-NO-FILE. */
export async function findFiles(runtime: Runtime, paths: readonly string[]): Promise<NamedFiles> {
  const search = new Search(runtime);
  for (const path of paths) await search.addPath(path);
  return { zooConfigs: [...search.zooConfigs].sort(), stormYamls: [...search.stormYamls].sort() };
}

class Search {
  readonly zooConfigs = new Set<string>();
  readonly stormYamls = new Set<string>();
  readonly #runtime: Runtime;
  #entries = 0;

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  async addPath(path: string): Promise<void> {
    const kind = (await this.#runtime.fs.stat(path))?.kind ?? null;
    const before = this.#found;
    if (kind === "directory") await this.#scanFolder(path, 0);
    else if (/\.ya?ml$/.test(path) && kind !== null) this.stormYamls.add(path);
    else if (path.endsWith(".cfg") && (kind !== null || (await this.#hasSample(path)))) this.zooConfigs.add(path);
    if (this.#found === before) throw noFileError(path, kind);
  }

  get #found(): number {
    return this.zooConfigs.size + this.stormYamls.size;
  }

  async #scanFolder(folder: string, depth: number): Promise<void> {
    const { fs } = this.#runtime;
    const names = await fs.list(folder).catch((): string[] => []);
    this.#entries += names.length;
    if (names.includes("zoo.cfg") || names.includes("zoo_sample.cfg")) this.zooConfigs.add(`${folder}/zoo.cfg`);
    if (names.includes("storm.yaml")) this.stormYamls.add(`${folder}/storm.yaml`);
    if (depth === depthMax) return;
    for (const name of names) {
      if (this.#entries > entriesMax) return;
      if (name === "node_modules" || name.startsWith(".")) continue;
      if ((await fs.stat(`${folder}/${name}`))?.kind === "directory")
        await this.#scanFolder(`${folder}/${name}`, depth + 1);
    }
  }

  async #hasSample(path: string): Promise<boolean> {
    return (await this.#runtime.fs.stat(`${path.slice(0, path.lastIndexOf("/"))}/zoo_sample.cfg`)) !== null;
  }
}

function noFileError(path: string, kind: string | null): StormLabError {
  return new StormLabError({
    code: "SL-DOCTOR-NO-FILE",
    what:
      kind === "directory"
        ? { en: `${path} has no zoo.cfg and no storm.yaml`, zh: `${path} 里没有 zoo.cfg，也没有 storm.yaml` }
        : { en: `${path} is not a zoo.cfg or storm.yaml`, zh: `${path} 不是 zoo.cfg 或 storm.yaml` },
    why:
      kind === null
        ? { en: "there is no such file", zh: "没有这个文件" }
        : { en: "the doctor reads only these two kinds of files", zh: "doctor 只读这两种文件" },
    hint: suggest(
      {
        en: "give the path of such a file or of its folder; {0}   alone checks this machine and its clusters",
        zh: "给出这种文件或它所在文件夹的路径；只运行 {0}   则检查本机和它的集群",
      },
      "storm-lab doctor",
    ),
    exitCode: exitCodes.usage,
  });
}
