/** Finds each zoo.cfg and storm.yaml in the files and folders that the user names. */

import { defineError, exitCodes, suggest } from "../../../src/platform/base/index.ts";
import { ignoreDenied, listFolderIfExists, type Runtime } from "../../../src/runtime/index.ts";
import { hasStormKeys } from "../apache/storm-yaml.ts";

export interface NamedFiles {
  readonly zooConfigs: readonly string[];
  /** Expected zoo.cfg paths whose folder contains only ZooKeeper's sample file. */
  readonly missingZooConfigs: readonly string[];
  readonly stormYamls: readonly string[];
}

/** The tutorial's `zk-cluster/8001/conf/zoo.cfg` is three levels down. */
const depthMax = 5;
/** Limits the search in a large tree such as a home folder. The user must then specify a smaller folder. */
const entriesMax = 20_000;

/** Searches the absolute `paths` for configuration files. Throws SL-DOCTOR-NO-FILE. */
export async function findFiles(runtime: Runtime, paths: readonly string[]): Promise<NamedFiles> {
  const search = new Search(runtime);
  for (const path of paths) await search.addPath(path);
  return {
    zooConfigs: [...search.zooConfigs].sort(),
    missingZooConfigs: [...search.missingZooConfigs].sort(),
    stormYamls: [...search.stormYamls].sort(),
  };
}

class Search {
  readonly zooConfigs = new Set<string>();
  readonly missingZooConfigs = new Set<string>();
  readonly stormYamls = new Set<string>();
  readonly #runtime: Runtime;
  #entries = 0;
  #found = 0;

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  async addPath(path: string): Promise<void> {
    const kind = (await this.#runtime.fs.stat(path))?.kind ?? null;
    const before = this.#found;
    if (kind === "directory") await this.#scanFolder(path, 0);
    else if (kind !== null) await this.#addNamedFile(path);
    else if (path.endsWith(".cfg") && (await this.#hasSample(path))) this.#add(this.missingZooConfigs, path);
    if (this.#found === before) throw noFileError(path, kind);
  }

  #add(files: Set<string>, path: string): void {
    files.add(path);
    this.#found++;
  }

  /** Classifies a file by its name, or by its keys if the name is not a standard one. */
  async #addNamedFile(path: string): Promise<void> {
    const name = path.slice(path.lastIndexOf("/") + 1);
    const text = Buffer.from(await this.#runtime.fs.readFile(path)).toString("utf8");
    if (/^storm\.ya?ml/.test(name)) this.#add(this.stormYamls, path);
    else if (isZooName(name) || /^zoo.*\.cfg/.test(name)) this.#add(this.zooConfigs, path);
    else if (hasStormKeys(text) || isCommentedStormYaml(name, text)) this.#add(this.stormYamls, path);
    else if (!/\.ya?ml$/.test(name) && zooKey.test(text)) this.#add(this.zooConfigs, path);
  }

  async #scanFolder(folder: string, depth: number): Promise<void> {
    const { fs } = this.#runtime;
    const names = await listFolderIfExists(fs, folder);
    this.#entries += names.length;
    const zooNames = names.filter(isZooName);
    for (const name of zooNames) this.#add(this.zooConfigs, `${folder}/${name}`);
    if (zooNames.length === 0 && names.includes("zoo_sample.cfg"))
      this.#add(this.missingZooConfigs, `${folder}/zoo.cfg`);
    if (names.includes("storm.yaml")) this.#add(this.stormYamls, `${folder}/storm.yaml`);
    if (depth === depthMax) return;
    // Apache's archives also contain the configurations of their examples and tests.
    const isInstallation =
      ["bin", "conf", "lib"].every((name) => names.includes(name)) && (await this.#hasLauncher(folder));
    for (const name of isInstallation ? ["conf"] : names) {
      if (this.#entries > entriesMax) return;
      if (name === "node_modules" || name.startsWith(".")) continue;
      if ((await fs.stat(`${folder}/${name}`))?.kind === "directory")
        await this.#scanFolder(`${folder}/${name}`, depth + 1).catch((error: unknown) =>
          ignoreDenied(error, undefined),
        );
    }
  }

  async #hasLauncher(folder: string): Promise<boolean> {
    const programs = await listFolderIfExists(this.#runtime.fs, `${folder}/bin`);
    return programs.includes("storm") || programs.includes("zkServer.sh");
  }

  async #hasSample(path: string): Promise<boolean> {
    return (await this.#runtime.fs.stat(`${path.slice(0, path.lastIndexOf("/"))}/zoo_sample.cfg`)) !== null;
  }
}

const zooKey = /^\W*(dataDir|clientPort|tickTime|initLimit|server\.\d+)\s*[=:]/m;

/** Matches zoo.cfg, zoo1.cfg, zoo-2.cfg and Kafka's zookeeper.properties, but not zoo_sample.cfg. */
function isZooName(name: string): boolean {
  return /^zoo(keeper)?[-_.]?\d*\.(cfg|properties)$/.test(name);
}

/** Recognizes the storm.yaml that ships with Storm, which contains only comments. */
function isCommentedStormYaml(name: string, text: string): boolean {
  return /\.ya?ml$/.test(name) && !/^\s*[^#\s]/m.test(text) && hasStormKeys(text.replace(/^#+ */gm, ""));
}

const noFileError = defineError({
  code: "SL-DOCTOR-NO-FILE",
  meaning: {
    en: "No zoo.cfg or storm.yaml was found at the path passed to `storm-lab doctor`.",
    zh: "doctor 在指定的位置没有找到 zoo.cfg 或 storm.yaml。",
  },
  hint: suggest(
    {
      en: "specify one of these files or its folder, or run `{0}` without arguments to check this machine and its clusters",
      zh: "请指定此类文件或其所在的文件夹；不带参数运行 `{0}` 可检查本机及其集群",
    },
    "storm-lab doctor",
  ),
  exitCode: exitCodes.usage,
  describe: (path: string, kind: string | null) => ({
    what:
      kind === "directory"
        ? { en: `${path} contains no zoo.cfg or storm.yaml`, zh: `${path} 中未找到 zoo.cfg 或 storm.yaml` }
        : { en: `${path} is not a zoo.cfg or storm.yaml`, zh: `${path} 不是 zoo.cfg 或 storm.yaml` },
    why:
      kind === null
        ? { en: "the file does not exist", zh: "文件不存在" }
        : {
            en: "the doctor reads only cluster.yaml and files that contain ZooKeeper or Storm settings",
            zh: "doctor 只读含有 ZooKeeper 或 Storm 配置项的文件，以及 cluster.yaml",
          },
  }),
});
