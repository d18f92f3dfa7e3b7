/**
 * Locates storm-lab's folder on each host. Hosts that share `home`, usually over NFS, each use a folder below it, so
 * that no two machines ever write to the same file. This code is pure.
 */
import type { ClusterSpec, SshHostSpec } from "./cluster-spec.ts";

/** Returns the folder in a shared `home` that contains the hosts' own folders. */
export function getSubfoldersPath(home: string): string {
  return `${home}/hosts`;
}

/** Returns STORM_LAB_HOME on the machine of a node, numbered from 1. */
export function getHostHome({ home, hosts }: Pick<ClusterSpec, "home" | "hosts">, number: number): string {
  const subfolder = hosts[number - 1]?.subfolder;
  return subfolder === undefined ? home : `${getSubfoldersPath(home)}/${subfolder}`;
}

/** Returns the cluster's folder on the machine of a node, numbered from 1. Not for a cluster of local processes. */
export function getHostClusterFolder(spec: Pick<ClusterSpec, "name" | "home" | "hosts">, number: number): string {
  return `${getHostHome(spec, number)}/clusters/${spec.name}`;
}

/** Returns true if some hosts have their own folders below a shared `home`. */
export function hasSubfolders({ hosts }: Pick<ClusterSpec, "hosts">): boolean {
  return hosts.some(({ subfolder }) => subfolder !== undefined);
}

/** Gives each host of `spec` the subfolder that it had in the `former` specs, which are ordered oldest first. */
export function inheritSubfolders(spec: ClusterSpec, former: readonly ClusterSpec[]): ClusterSpec {
  const known = former.filter(({ home }) => home === spec.home).flatMap(({ hosts }) => hosts);
  const hosts = spec.hosts.map((entry) => {
    const before = known.findLast(({ host, port }) => host === entry.host && port === entry.port);
    return withSubfolder(entry, before?.subfolder);
  });
  return { ...spec, hosts };
}

/** Returns the entry itself if it already has a subfolder, or if `subfolder` is undefined. */
export function withSubfolder(entry: SshHostSpec, subfolder: string | undefined): SshHostSpec {
  return entry.subfolder !== undefined || subfolder === undefined ? entry : { ...entry, subfolder };
}

/** Returns the hosts as cluster.yaml lists them. */
export function withoutSubfolders(hosts: readonly SshHostSpec[]): SshHostSpec[] {
  return hosts.map(({ subfolder: _, ...entry }) => entry);
}
