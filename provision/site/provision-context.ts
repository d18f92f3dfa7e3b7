/** Locates and loads this machine's clusters. Each cluster keeps all its files in its own folder under `clusters`. */

import {
  defineError,
  exitCodes,
  readJson,
  type StormLabError,
  suggest,
  writeJson,
} from "../../src/platform/base/index.ts";
import { basename } from "../../src/platform/base/paths.ts";
import { platform, type Runtime, readTextIfExists, replaceFile, requireFolderFormat } from "../../src/runtime/index.ts";
import { type ClusterSpec, isAutomaticPorts } from "../cluster/cluster-spec.ts";
import { layoutCluster, withHostFolders } from "../cluster/compute-layout.ts";
import { readCopy } from "../cluster/file-copy.ts";
import { getNodePartPath } from "../cluster/files.ts";
import { inheritSubfolders } from "../cluster/host-home.ts";
import { type ClusterLayout, countNodes, getClientYamlPath } from "../cluster/layout.ts";
import { separatePublishedPorts } from "../cluster/published-ports.ts";
import { readClusterFile } from "../cluster/read-cluster-file.ts";
import { withSecret } from "../cluster/secret.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { findListenError } from "../machine/launch-daemon.ts";
import type { Hosts } from "./host.ts";
import { clusterDeletedError, findOrphans } from "./orphans.ts";

export interface ProvisionContext {
  readonly runtime: Runtime;
  /** The folder that contains `clusters/NAME/`. */
  readonly home: string;
  /** The name of this computer. */
  readonly hostName: string;
  /** The command that starts storm-lab, for scripts. */
  readonly program: readonly string[];
  /** The single executable to install on hosts, or null if there is none. */
  readonly executable: string | null;
  /**
   * Builds the executable for `arch` (default: this machine's) if it is outdated, and returns its path. Absent if it
   * cannot be built here, or if the user has specified an executable.
   */
  readonly buildExecutable?: ((arch?: string) => Promise<string>) | undefined;
  /** The machines of clusters that run elsewhere. */
  readonly hosts: Hosts;
  /**
   * Returns the passwords and passphrases that this command knows, as the input of a cluster's forwarder. The text is
   * empty if there are none. Default: no forwarders are started.
   */
  readonly exportSecrets?: (() => Promise<string>) | undefined;
  /** Called when a command works on the cluster in this local `folder`, so that it does not count as idle. */
  readonly onUse?: ((folder: string) => Promise<void>) | undefined;
  /** Returns the program that listens on a port of this machine. Null means unknown. */
  readonly portHolder: (host: string, port: number) => Promise<PortHolder | null>;
  /** Returns the free space on a folder's disk. Null, and the default, mean unknown. */
  readonly readFreeBytes?: (folder: string) => Promise<number | null>;
}

export interface PortHolder {
  readonly pid: number;
  readonly command: string;
}

export function getClusterFolder({ home }: Pick<ProvisionContext, "home">, name: string): string {
  return `${home}/clusters/${name}`;
}

export function getClusterFilePath(context: Pick<ProvisionContext, "home">, name: string): string {
  return `${getClusterFolder(context, name)}/cluster.yaml`;
}

/** Returns the names, sorted. */
export async function listClusterNames(context: Pick<ProvisionContext, "runtime" | "home">): Promise<string[]> {
  const { fs } = context.runtime;
  const root = `${context.home}/clusters`;
  if ((await fs.stat(root))?.kind !== "directory") return [];
  const names = await fs.list(root);
  const stats = await Promise.all(names.map((name) => fs.stat(getClusterFilePath(context, name))));
  return names.filter((_, index) => stats[index]?.kind === "file");
}

/** Returns the names of the clusters that are still running on this machine, although their folders were deleted. */
export async function listDeletedClusters(context: Pick<ProvisionContext, "runtime" | "home">): Promise<string[]> {
  const known = await listClusterNames(context);
  const orphans = await findOrphans(context.runtime, `${context.home}/clusters`);
  return [...new Set(orphans.map(({ folder }) => basename(folder)))].filter((name) => !known.includes(name)).sort();
}

/** Throws SL-CLUSTER-NONE, SL-CLUSTER-DELETED and SL-DATA-FORMAT. */
export async function requireCluster(context: ProvisionContext, name: string): Promise<void> {
  if ((await context.runtime.fs.stat(getClusterFilePath(context, name))) === null)
    throw await noClusterError(context, name);
  await requireFolderFormat(context.runtime, getClusterFolder(context, name));
  await context.onUse?.(getClusterFolder(context, name));
}

/** Reads the cluster from its folder. Throws SL-CLUSTER-NONE and SL-DATA-FORMAT. */
export async function loadCluster(context: ProvisionContext, name: string): Promise<ClusterLayout> {
  await requireCluster(context, name);
  const part = await readTextIfExists(context.runtime.fs, getNodePartPath(getClusterFolder(context, name)));
  if (part !== null) return readJson(part) as ClusterLayout;
  const file = getClusterFilePath(context, name);
  const spec = await readClusterFile(context.runtime, file);
  // The folder's name is the cluster's name, even if the file has been edited.
  return resolveClusterLayout(context, { ...spec, name });
}

/** Computes where the nodes and daemons are, and their ports. Automatic ports are those that were last chosen. */
export async function resolveClusterLayout(context: ProvisionContext, written: ClusterSpec): Promise<ClusterLayout> {
  const spec = await withChosenPorts(context, written);
  const folder = getClusterFolder(context, spec.name);
  const { sharesMachine, usesHostList } = getTraits(spec);
  if (sharesMachine) return layoutCluster(spec, folder, await hasLoopbackAliases(context.runtime));
  // Outside Linux, the container engine runs in a virtual machine, which is reliably reachable only at 127.0.0.1.
  const hasOneAddress = !usesHostList && platform !== "linux";
  const addresses = await Promise.all(
    Array.from({ length: countNodes(spec) }, async (_, index) =>
      usesHostList ? context.hosts.resolveAddress(spec, index + 1) : `127.0.0.${hasOneAddress ? 1 : index + 1}`,
    ),
  );
  const located = inheritSubfolders(spec, await readFormerSpecs(context, spec.name));
  const layout = withHostFolders(layoutCluster(located, `${spec.home}/clusters/${spec.name}`, true, addresses));
  return { ...(hasOneAddress ? separatePublishedPorts(layout) : layout), clientYaml: getClientYamlPath(folder) };
}

async function withChosenPorts(context: ProvisionContext, spec: ClusterSpec): Promise<ClusterSpec> {
  if (!isAutomaticPorts(spec.ports)) return spec;
  const copy = await readTextIfExists(context.runtime.fs, getClusterFilePath(context, spec.name));
  return { ...spec, ports: readCopy(copy ?? "").portBlock ?? "classic" };
}

/** Returns the specs with which the cluster was previously deployed, except those that are fully cleaned up. */
export async function readFormerSpecs(context: ProvisionContext, name: string): Promise<ClusterSpec[]> {
  const text = await readTextIfExists(context.runtime.fs, getFormerSpecsPath(context, name));
  return text === null ? [] : (readJson(text) as ClusterSpec[]);
}

export async function saveFormerSpecs(
  context: ProvisionContext,
  name: string,
  specs: readonly ClusterSpec[],
): Promise<void> {
  const different = [...new Map(specs.map((spec) => [writeJson(spec), spec])).values()];
  await replaceFile(context.runtime.fs, getFormerSpecsPath(context, name), Buffer.from(`${writeJson(different, 2)}\n`));
}

function getFormerSpecsPath(context: ProvisionContext, name: string): string {
  return `${getClusterFolder(context, name)}/hosts.json`;
}

/** Returns the layout with all data needed to write its files, including the existing or a newly generated secret. */
export async function prepareLayout(context: ProvisionContext, spec: ClusterSpec): Promise<ClusterLayout> {
  const layout = await resolveClusterLayout(context, spec);
  return withSecret(layout, await readTextIfExists(context.runtime.fs, layout.clientYaml), context.runtime.random);
}

/** Returns whether nodes can have their own loopback addresses, such as 127.0.0.2. On Linux they always exist. */
export async function hasLoopbackAliases(runtime: Runtime): Promise<boolean> {
  if (platform === "linux") return true;
  return platform !== "darwin" && (await findListenError(runtime, "127.0.0.2", 0)) === null;
}

/**
 * Returns the only cluster, for commands that name none. If there is none, it returns a deleted cluster that is still
 * running. Throws SL-CLUSTER-NONE and SL-CLUSTER-WHICH.
 */
export async function requireOnlyCluster(context: ProvisionContext): Promise<string> {
  const known = await listClusterNames(context);
  const names = known.length > 0 ? known : await listDeletedClusters(context);
  const [first] = names;
  if (first === undefined) throw await noClusterError(context, null);
  if (names.length === 1) return first;
  throw clusterWhichError(names, first);
}

async function noClusterError(context: ProvisionContext, name: string | null): Promise<StormLabError> {
  const names = await listClusterNames(context);
  const orphans = name === null ? [] : await findOrphans(context.runtime, getClusterFolder(context, name));
  if (name === null || orphans.length === 0) return clusterNoneError(name, names, context.home);
  const ids = orphans.filter(({ kind }) => kind !== "subprocess").map(({ id }) => id);
  // Without --cluster, `up` uses the user's cluster.yaml if there is one.
  return clusterDeletedError(name, ids, names.length === 0 ? "storm-lab up" : `storm-lab up --cluster ${name}`);
}

const clusterNoneError = defineError({
  code: "SL-CLUSTER-NONE",
  meaning: { en: "The specified cluster does not exist on this machine.", zh: "本机没有指定的集群。" },
  hint: {
    en: "Run `storm-lab clusters` to list the clusters, or `storm-lab up` to create one.",
    zh: "运行 `storm-lab clusters` 查看已有的集群，或运行 `storm-lab up` 创建集群。",
  },
  exitCode: exitCodes.noCluster,
  describe: (name: string | null, names: readonly string[], home: string) => ({
    what: {
      en: name === null ? "no cluster found on this machine" : `cluster "${name}" not found on this machine`,
      zh: name === null ? "本机没有集群" : `本机不存在集群“${name}”`,
    },
    why: {
      en: names.length === 0 ? `${home}/clusters is empty` : `the existing clusters are: ${names.join(", ")}`,
      zh: names.length === 0 ? `${home}/clusters 为空` : `现有的集群：${names.join(", ")}`,
    },
    hint:
      names.length === 0
        ? suggest(
            {
              en: `run \`{0}\` to create one. For a manually installed cluster, pass its storm.yaml to \`status\` or \`dashboard\` \
with --config FILE`,
              zh: "运行 `{0}` 创建集群。如果是手动搭建的集群，可通过 --config FILE 将其 storm.yaml 传给 `status` 或 `dashboard`",
            },
            "storm-lab up",
          )
        : suggest(
            {
              en: `specify one of these, such as --cluster ${names[0]}, or run \`{0}\` to create a new one`,
              zh: `请指定其中一个，例如 --cluster ${names[0]}；或运行 \`{0}\` 新建集群`,
            },
            `storm-lab up --cluster ${name ?? "NAME"}`,
          ),
  }),
});

const clusterWhichError = defineError({
  code: "SL-CLUSTER-WHICH",
  meaning: {
    en: "There are several clusters on this machine, and the command does not specify which one to use.",
    zh: "本机有多个集群，但命令未指定要使用哪一个。",
  },
  hint: {
    en: "Specify the cluster with --cluster, or set STORM_LAB_CLUSTER.",
    zh: "请用 --cluster 指定集群，或设置 STORM_LAB_CLUSTER。",
  },
  exitCode: exitCodes.usage,
  describe: (names: readonly string[], first: string) => ({
    what: {
      en: `there are ${names.length} clusters on this machine: ${names.join(", ")}`,
      zh: `本机有 ${names.length} 个集群：${names.join(", ")}`,
    },
    why: { en: "no cluster was specified", zh: "未指定要使用的集群" },
    hint: { en: `add --cluster ${first}`, zh: `加上 --cluster ${first}` },
  }),
});
