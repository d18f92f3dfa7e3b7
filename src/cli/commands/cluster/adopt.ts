/** Lets commands work on a cluster on hosts that this machine knows only from a cluster.yaml. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import {
  adoptCluster,
  type ClusterFile,
  clusterFileContent,
  clusterNames,
  editClusterFile,
  type Place,
  parseClusterFile,
  withClusterLock,
} from "../../../../provision/index.ts";
import { isStormLabError } from "../../../base/index.ts";
import type { CommandContext } from "../../command.ts";
import { commandSay, warn } from "../texts.ts";
import { fileAt, runningFile } from "./cluster-file.ts";

/**
 * Looks for the cluster of a file on its hosts, unless this machine knows it. `path` is the value of `--file`. Without it, ./cluster.yaml
 * counts if it describes the `named` cluster, or if this machine has no cluster. Returns the cluster's name. Null: no file counts.
 */
export async function adoptFromFile(place: Place, named: string | null, path: string | null): Promise<string | null> {
  const names = await clusterNames(place);
  const isSettled = named === null ? names.length > 0 : names.includes(named);
  if (path === null && (isSettled || !existsSync("cluster.yaml"))) return null;
  const file = resolve(path ?? "cluster.yaml");
  const text = await clusterFileContent(place.runtime, file);
  const spec = await parseClusterFile(text, path ?? "cluster.yaml");
  if (path === null && (spec.target !== "ssh" || (named ?? spec.name) !== spec.name)) return null;
  const name = named ?? spec.name;
  if (names.includes(name) || spec.target !== "ssh") return name;
  const source = name === spec.name ? (await fileAt(place, name, file, text)).source : null;
  await withClusterLock(place, name, () => adoptCluster(place, { ...spec, name }, { source, allowsLostHosts: true }));
  return name;
}

/** Returns the file with its hosts in the order of their nodes, and warns if they had another. The caller holds the lock. */
export async function adoptBeforeUp(
  context: CommandContext,
  place: Place,
  name: string,
  file: ClusterFile,
): Promise<ClusterFile> {
  const spec = await parseClusterFile(file.text, file.source ?? "cluster.yaml");
  const hosts = await adoptCluster(place, { ...spec, name }, { source: file.source, allowsLostHosts: false });
  if (hosts === null) return file;
  warn(context, commandSay(context)("hostOrder", { hosts: hosts.map(({ host }) => host).join(", ") }));
  return { ...file, text: editClusterFile(file.text, ["hosts"], hosts) };
}

/** Learns of hosts that another machine has added. `down` itself reports an unreadable file or a lost host. The caller holds the lock. */
export async function adoptBeforeDown(place: Place, name: string): Promise<void> {
  try {
    const { text, source } = await runningFile(place, name);
    const spec = await parseClusterFile(text, "cluster.yaml");
    await adoptCluster(place, { ...spec, name }, { source, allowsLostHosts: true });
  } catch (error) {
    if (!isStormLabError(error)) throw error;
  }
}
