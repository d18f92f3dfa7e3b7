/** Determines whether a storm.yaml belongs to a deployed cluster, or is only being checked. */

import { ignoreDenied, isLoopback, listFolderIfExists, type Runtime } from "../../../src/runtime/index.ts";
import type { StormConf } from "../../../src/storm/conf/index.ts";
import { findConnectError } from "../connect-error.ts";
import type { Machine } from "../machine.ts";
import type { YamlFacts } from "../storm/yaml-facts.ts";

const portKeys: Readonly<Record<string, string>> = {
  "storm.zookeeper.servers": "storm.zookeeper.port",
  "nimbus.seeds": "nimbus.thrift.port",
  "drpc.servers": "drpc.port",
};

/**
 * Returns whether a daemon of the cluster listens, a daemon has run on this machine, or the file names
 * this machine's address.
 */
export async function isClusterInUse(
  runtime: Runtime,
  machine: Machine,
  conf: StormConf,
  { hosts }: YamlFacts,
): Promise<boolean> {
  const signs = hosts.map(async ({ key, address }) => {
    if (address === null) return false;
    if (!isLoopback(address) && machine.hasAddress(address)) return true;
    const portKey = portKeys[key];
    return portKey !== undefined && (await findConnectError(runtime, address, conf.getNumber(portKey))) === null;
  });
  return (await Promise.all([hasDaemonFolder(runtime, conf), ...signs])).includes(true);
}

/**
 * Returns true if `storm.local.dir` contains a daemon's data. A relative path is not checked, because it depends on
 * Storm's home folder, which is unknown.
 */
async function hasDaemonFolder({ fs }: Runtime, conf: StormConf): Promise<boolean> {
  const folder = String(conf.get("storm.local.dir") ?? "");
  const names = folder.startsWith("/")
    ? await listFolderIfExists(fs, folder).catch((error: unknown) => ignoreDenied(error, []))
    : [];
  return names.some((name) => name === "nimbus" || name === "supervisor");
}
