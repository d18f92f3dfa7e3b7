/** All clusters of this machine are in one folder. Each has a folder in it, and stores nothing outside. */

import { exitCodes, type Runtime, readJson, StormLabError, textOf } from "../../src/base/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { nodePartFile } from "../cluster/files.ts";
import { type ClusterLayout, clientYamlOf, layoutCluster, nodeCount } from "../cluster/layout.ts";
import { readClusterFile } from "../cluster/read-cluster-file.ts";
import { withSecret } from "../cluster/secret.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { portProblem } from "../machine/launch-daemon.ts";
import type { Hosts } from "./host.ts";

export interface Place {
  readonly runtime: Runtime;
  /** The folder that contains `clusters/NAME/`. */
  readonly home: string;
  /** The command that starts storm-lab, for scripts. */
  readonly program: readonly string[];
  /** The storm-lab executable, for hosts that have nothing of storm-lab. Null: there is none. */
  readonly executable: string | null;
  /** The machines of clusters that run elsewhere. */
  readonly hosts: Hosts;
  /** Returns the program that listens on a port of this machine. Null: unknown. */
  readonly portHolder: (host: string, port: number) => Promise<PortHolder | null>;
}

export interface PortHolder {
  readonly pid: number;
  readonly command: string;
}

export function folderOf({ home }: Place, name: string): string {
  return `${home}/clusters/${name}`;
}

export function clusterFileOf(place: Place, name: string): string {
  return `${folderOf(place, name)}/cluster.yaml`;
}

/** Returns the names, sorted. */
export async function clusterNames(place: Place): Promise<string[]> {
  const { fs } = place.runtime;
  const root = `${place.home}/clusters`;
  if ((await fs.stat(root))?.kind !== "directory") return [];
  const names = await fs.list(root);
  const stats = await Promise.all(names.map((name) => fs.stat(clusterFileOf(place, name))));
  return names.filter((_, index) => stats[index]?.kind === "file");
}

/** Throws SL-CLUSTER-NONE. */
export async function requireCluster(place: Place, name: string): Promise<void> {
  if ((await place.runtime.fs.stat(clusterFileOf(place, name))) === null) throw await noCluster(place, name);
}

/** Reads the cluster from its folder. Throws SL-CLUSTER-NONE. */
export async function loadCluster(place: Place, name: string): Promise<ClusterLayout> {
  await requireCluster(place, name);
  const part = await textOf(place.runtime.fs, nodePartFile(folderOf(place, name)));
  if (part !== null) return readJson(part) as ClusterLayout;
  const file = clusterFileOf(place, name);
  const spec = await readClusterFile(place.runtime, file);
  // The folder's name is the cluster's name, even if the file has been edited.
  return layoutOf(place, { ...spec, name });
}

/** Computes where the nodes and daemons are, and their ports. */
export async function layoutOf(place: Place, spec: ClusterSpec): Promise<ClusterLayout> {
  const folder = folderOf(place, spec.name);
  const { sharesMachine, usesHostList } = getTraits(spec);
  if (sharesMachine) return layoutCluster(spec, folder, await haveOwnAddresses(place.runtime));
  // Containers publish the same ports that a cluster of processes has.
  const addresses = await Promise.all(
    Array.from({ length: nodeCount(spec) }, async (_, index) =>
      usesHostList ? place.hosts.addressOf(spec, index + 1) : `127.0.0.${index + 1}`,
    ),
  );
  const layout = layoutCluster(spec, `${spec.home}/clusters/${spec.name}`, true, addresses);
  return { ...layout, clientYaml: clientYamlOf(folder) };
}

/** Returns the layout with everything for its files. The cluster keeps its secret, or gets a new one. */
export async function layoutToWrite(place: Place, spec: ClusterSpec): Promise<ClusterLayout> {
  const layout = await layoutOf(place, spec);
  return withSecret(layout, await textOf(place.runtime.fs, layout.clientYaml), place.runtime.random);
}

/** Returns whether nodes can have their own loopback addresses, such as 127.0.0.2. On Linux they always exist. */
export async function haveOwnAddresses(runtime: Runtime): Promise<boolean> {
  return (await portProblem(runtime, "127.0.0.2", 0)) === null;
}

/** Returns the only cluster, for commands that name none. Throws SL-CLUSTER-NONE and SL-CLUSTER-WHICH. */
export async function onlyCluster(place: Place): Promise<string> {
  const names = await clusterNames(place);
  const [first] = names;
  if (first === undefined) throw await noCluster(place, null);
  if (names.length === 1) return first;
  throw new StormLabError({
    code: "SL-CLUSTER-WHICH",
    what: {
      en: `there are ${names.length} clusters here: ${names.join(", ")}`,
      zh: `这里有 ${names.length} 个集群：${names.join(", ")}`,
    },
    why: { en: "the command does not say which one you mean", zh: "命令没有说明是哪一个" },
    hint: { en: `add --cluster ${first}`, zh: `加上 --cluster ${first}` },
    exitCode: exitCodes.usage,
  });
}

async function noCluster(place: Place, name: string | null): Promise<StormLabError> {
  const names = await clusterNames(place);
  return new StormLabError({
    code: "SL-CLUSTER-NONE",
    what: {
      en: name === null ? "this machine has no cluster" : `this machine has no cluster ${name}`,
      zh: name === null ? "本机没有集群" : `本机没有集群 ${name}`,
    },
    why: {
      en: names.length === 0 ? `${place.home}/clusters is empty` : `its clusters are: ${names.join(", ")}`,
      zh: names.length === 0 ? `${place.home}/clusters 是空的` : `现有的集群：${names.join(", ")}`,
    },
    hint:
      names.length === 0
        ? { en: "storm-lab up   makes one", zh: "storm-lab up   会创建一个" }
        : { en: `name one of these, such as --cluster ${names[0]}`, zh: `指定其中一个，例如 --cluster ${names[0]}` },
    exitCode: exitCodes.noCluster,
  });
}
