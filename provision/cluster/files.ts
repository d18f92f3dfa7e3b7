/** Lists every file and folder of a cluster that `up` writes. This code is pure. */

import { formatBatchFile, shellKind, writeJson } from "../../src/platform/base/index.ts";
import { basename } from "../../src/platform/base/paths.ts";
import { buildFormatFile, formatAllowList, getAllowListPath } from "../../src/runtime/index.ts";
import { clusterLogging, type DesiredFile, workerLogging } from "../../src/software/index.ts";
import { buildEnsembleFiles, listEnsembleFolders } from "../zookeeper-ensemble/files.ts";
import { buildAllowList } from "./allow-list.ts";
import { startContainersScript, stopContainersScript } from "./container-scripts.ts";
import { buildServersFile, hasServicePassword } from "./external-servers.ts";
import { buildFirewallScript, getFirewallScriptPath } from "./firewall-script.ts";
import { startHostsScript, stopHostsScript } from "./hosts-scripts.ts";
import { getKeepRunningPath, keepRunningScript } from "./keep-running-script.ts";
import type { ClusterLayout, Node } from "./layout.ts";
import { listUncheckedDaemons } from "./open-ports.ts";
import { buildMonitoringFiles } from "./prometheus.ts";
import { startAllScript, stopAllScript } from "./scripts.ts";
import { buildServiceFiles, listKnownServers, listServiceDaemons } from "./service-daemons.ts";
import { buildClientStormYaml, buildNodeStormYaml, getLogFolder, hasNimbus } from "./storm-yaml.ts";
import { getTraits } from "./target-traits.ts";

/**
 * Returns the files that `up` writes. `clusterFile` is the text of cluster.yaml, and `program` the storm-lab command.
 * `part` restricts the result to one node, for a machine that hosts only that node.
 */
export function buildClusterFiles(
  layout: ClusterLayout,
  clusterFile: string,
  program: readonly string[],
  part = layout,
): DesiredFile[] {
  const { folder } = layout;
  const { clientYaml } = part;
  const privacy = getPrivacy(clusterFile);
  const isKept = part !== layout;
  const keepRunning = { path: getKeepRunningPath(folder), text: keepRunningScript(part, program), executable: true };
  const node = {
    ...privacy,
    path: getNodePartPath(folder),
    text: `${writeJson({ ...part, secret: null, schedulerCode: undefined }, 2)}\n`,
  };
  return [
    { path: `${folder}/cluster.yaml`, text: clusterFile, ...privacy },
    buildFormatFile(folder),
    ...(part === layout ? [] : [node]),
    ...buildAccessFiles(layout),
    ...buildEnsembleFiles(layout.ensemble, program, part.ensemble.servers, isKept),
    ...part.nodes.flatMap((each) => buildStormFiles(layout, each)),
    buildServersFile(listKnownServers(layout), folder),
    ...buildServiceFiles(layout, part.daemons),
    ...(part === layout ? buildMonitoringFiles(layout, folder) : []),
    { path: clientYaml, text: buildClientStormYaml({ ...layout, clientYaml }), isPrivate: true },
    { path: `${folder}/start-all.sh`, text: startAllScript(part, program, isKept), executable: true },
    { path: `${folder}/stop-all.sh`, text: stopAllScript(part, program, isKept), executable: true },
    ...(isKept ? [keepRunning] : []),
    ...buildBatchFiles(layout, folder, program),
  ];
}

function getPrivacy(clusterFile: string): Pick<DesiredFile, "isPrivate"> {
  return hasServicePassword(clusterFile) ? { isPrivate: true } : {};
}

/** Builds the access control files. Changing them restarts no daemon, because they are not in `configFiles`. */
function buildAccessFiles(layout: ClusterLayout): DesiredFile[] {
  const list = buildAllowList(
    layout.spec,
    layout.nodes.map(({ address }) => address),
  );
  const file = { path: getAllowListPath(layout.folder), text: formatAllowList(list) };
  const unchecked = listUncheckedDaemons(layout);
  if (unchecked.length === 0) return [file];
  return [
    file,
    { path: getFirewallScriptPath(layout.folder), text: buildFirewallScript(list, unchecked), executable: true },
  ];
}

/** Builds the Windows `.cmd` equivalent of each script, which calls storm-lab. */
function buildBatchFiles({ spec }: ClusterLayout, folder: string, program: readonly string[]): DesiredFile[] {
  if (shellKind === "posix") return [];
  const build = (name: string, comment: string, args: readonly string[]) => ({
    path: `${folder}/${name}.cmd`,
    text: formatBatchFile(`${comment} storm-lab wrote this file.`, [...program, ...args, "--cluster", spec.name]),
  });
  return [
    build("start-all", "Starts the daemons.", ["up", "--file", "%~dp0cluster.yaml"]),
    build("stop-all", "Stops the daemons and workers, and keeps the data.", [
      "down",
      "--keep-data",
      "--yes",
      "--accept-state-loss",
    ]),
  ];
}

function buildStormFiles(layout: ClusterLayout, node: Node): DesiredFile[] {
  const yaml: DesiredFile = { path: node.stormYaml, text: buildNodeStormYaml(layout, node), isPrivate: true };
  if (layout.schedulerCode !== undefined && hasNimbus(layout, node)) {
    const name = basename(String(layout.spec.storm["storm.scheduler"]));
    return [{ path: `${node.folder}/conf/${name}`, text: layout.schedulerCode }, yaml];
  }
  if (layout.spec.engine === "storm-lab") return [yaml];
  const logs = getLogFolder(node.folder);
  return [
    yaml,
    { path: `${logs}/cluster.xml`, text: clusterLogging },
    { path: `${logs}/worker.xml`, text: workerLogging },
  ];
}

/** Returns the files that the controlling machine keeps for a cluster on hosts or in containers. */
export function buildClientFiles(
  layout: ClusterLayout,
  folder: string,
  clusterFile: string,
  program: readonly string[],
): DesiredFile[] {
  const { name } = layout.spec;
  const privacy = getPrivacy(clusterFile);
  const [start, stop] = getTraits(layout.spec).usesHostList
    ? [startHostsScript(layout, program), stopHostsScript(layout)]
    : [startContainersScript(name, program), stopContainersScript(name, program)];
  return [
    { path: `${folder}/cluster.yaml`, text: clusterFile, ...privacy },
    buildFormatFile(folder),
    { path: layout.clientYaml, text: buildClientStormYaml(layout), isPrivate: true },
    ...buildMonitoringFiles(layout, folder),
    { path: `${folder}/start-all.sh`, text: start, executable: true },
    { path: `${folder}/stop-all.sh`, text: stop, executable: true },
    ...buildBatchFiles(layout, folder, program),
  ];
}

/** Returns the path of the file that describes this machine's node. It does not exist if all nodes share a machine. */
export function getNodePartPath(folder: string): string {
  return `${folder}/node.json`;
}

export function listClusterFolders(layout: ClusterLayout): string[] {
  return [
    layout.folder,
    `${layout.folder}/run`,
    `${layout.folder}/conf`,
    ...listEnsembleFolders(layout.ensemble),
    ...layout.nodes.flatMap(({ folder }) => [
      `${folder}/conf`,
      `${folder}/logs`,
      ...(layout.spec.engine === "storm-lab" ? [] : [getLogFolder(folder)]),
    ]),
    ...listServiceDaemons(layout.daemons).map(({ folder }) => folder),
  ];
}
