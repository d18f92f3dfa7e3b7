/**
 * Creates, changes and observes clusters on machines: their folders, their processes, and the plan from the present state to the wanted
 * one.
 */
import type { ContainersOptions, RemoveContainersOptions } from "./hosts/containers/containers.ts";
import type { KeySetup } from "./hosts/ssh/key-setup.ts";
import type { SshHostOptions } from "./hosts/ssh/ssh-host.ts";
import type { Host, ProgramFile } from "./site/host.ts";

export type { NetworkFault } from "../src/base/index.ts";
export { getArtifacts } from "./apache/get-artifacts.ts";
export { getSoftware, install, isThere } from "./apache/get-software.ts";
export { type Java, type JavaFacts, javaFactsHere, javaHere, javaMin } from "./apache/java.ts";
export { jarProcess, stormProcess, zooKeeperProcess } from "./apache/java-words.ts";
export { submitterLogging, workerLogging } from "./apache/log-files.ts";
export {
  type Artifact,
  type ArtifactRepository,
  allThatItNeeds,
  artifactsOf,
  mavenSays,
  projectFile,
} from "./apache/maven.ts";
export { packSoftware, unpackSoftware } from "./apache/pack.ts";
export {
  type ApacheSoftware,
  apacheStormVersion,
  getText,
  kindOf,
  softwareIn,
  stormBlobKey,
  stormMajorIn,
} from "./apache/software.ts";
export {
  type ClusterSpec,
  defaultSpec,
  needsMoreMachines,
  usualSupervisors,
  workersStormOf,
} from "./cluster/cluster-spec.ts";
export { editClusterFile } from "./cluster/edit-cluster-file.ts";
export { type ClusterFile, copyOf, readCopy } from "./cluster/file-copy.ts";
export { grafanaDashboards } from "./cluster/grafana.ts";
export {
  type ClusterLayout,
  type Daemon,
  layoutWithin,
  type Node,
  nodeCount,
  type Role,
  uiUrls,
} from "./cluster/layout.ts";
export { type Footprint, footprint } from "./cluster/memory.ts";
export { openPortLines, portRanges } from "./cluster/open-ports.ts";
export { clusterFileContent, parseClusterFile, readClusterFile } from "./cluster/read-cluster-file.ts";
export { getTraits } from "./cluster/target-traits.ts";
export { clusterFileText } from "./cluster/template.ts";
export { chooseDefaultHome } from "./hosts/default-home.ts";
export { couldMake, type MissingNames, missingNames, writeNames } from "./hosts/host-names.ts";
export { HostPool, sshEntryOf } from "./hosts/host-pool.ts";
export { type HostFacts, type HostLook, hostFacts, lookAtHosts } from "./hosts/preflight/host-facts.ts";
export { processorOf, requireProgram } from "./hosts/program.ts";
export { serveNode } from "./hosts/serve-node.ts";
export type { SshHostOptions } from "./hosts/ssh/ssh-host.ts";
export { portProblem } from "./machine/launch-daemon.ts";
export { removePidFile, writePidFile } from "./machine/managed-process.ts";
export { pathWithStormLab } from "./machine/own-command.ts";
export { runTool } from "./machine/tool.ts";
export { adoptFromFile } from "./operations/adopt-from-file.ts";
export { busyPort } from "./operations/busy-ports.ts";
export {
  type ClusterRequest,
  ensureUp,
  reload,
  type ScaleChange,
  scale,
  up,
  upgrade,
  useDefaultScheduler,
} from "./operations/change-cluster.ts";
export { chooseProcesses, requireNode } from "./operations/choose.ts";
export { fileToChange, runningFile } from "./operations/cluster-file.ts";
export { converge, type Preflight, type UpCallbacks, type UpOptions, type UpResult } from "./operations/converge.ts";
export { type DownOptions, down } from "./operations/down.ts";
export { addNetworkFault, healNetwork, healProcesses } from "./operations/faults.ts";
export { freePortBlock } from "./operations/free-ports.ts";
export { readForEditing, requireCreatable, saveAndStartCluster, saveCluster } from "./operations/init.ts";
export { withClusterLock } from "./operations/lock.ts";
export { logSources } from "./operations/log-sources.ts";
export { type NamedEntry, readLogs } from "./operations/read-logs.ts";
export { engineThere } from "./operations/refuse-move.ts";
export { workerResults } from "./operations/results.ts";
export { siteOf, siteToRemove } from "./operations/site-of.ts";
export {
  type ClusterStatus,
  type ComponentError,
  clusterStatus,
  describeScheduling,
  freshErrors,
  newestError,
} from "./operations/status.ts";
export { prepareClient } from "./operations/stored-state.ts";
export { prepareChange, prepareUp } from "./operations/up.ts";
export { type Plan, type PlanStep, stepsOf } from "./plan/actions.ts";
export { askAnyNimbus } from "./processes/ask-nimbus.ts";
export { networkFaults } from "./processes/fault-file.ts";
export { findStaleListeners, type StaleListener } from "./processes/stale-listeners.ts";
export { removeStalePidFile, stalePidFiles } from "./processes/stale-pid-files.ts";
export type { Ended, Host, Hosts, PersonsTerminal, RunOptions } from "./site/host.ts";
export {
  clusterFileOf,
  clusterNames,
  layoutOf,
  loadCluster,
  onlyCluster,
  type Place,
  requireCluster,
} from "./site/place.ts";
export type { PreparedUp, ProcessRow, Site } from "./site/site.ts";
export {
  connectString,
  type EnsembleLayout,
  layoutEnsemble,
  serversMax,
} from "./zookeeper-ensemble/layout.ts";
export {
  ensembleStatus,
  launchEnsemble,
  type ServerSelection,
  selectServers,
  startServers,
  stopServers,
} from "./zookeeper-ensemble/operations.ts";
export type { ServerStatus } from "./zookeeper-ensemble/servers.ts";

/** Returns the JSON Schema of cluster.yaml, for editors. */
export async function clusterJsonSchema(): Promise<unknown> {
  return (await import("./cluster/cluster-schema.ts")).clusterJsonSchema();
}

/** Gives each node a container, or finds it. The code for it is loaded only when it is used. */
export async function openContainers(options: ContainersOptions, program: ProgramFile): Promise<Host[]> {
  const { makeContainers, reachContainer } = await import("./hosts/containers/containers.ts");
  await makeContainers(options, program);
  return Promise.all(options.nodes.map(({ name }) => reachContainer(options, name)));
}

/** Removes the containers of a cluster, and everything that belongs to them. */
export async function removeContainers(cluster: string, options: RemoveContainersOptions): Promise<void> {
  return (await import("./hosts/containers/containers.ts")).removeContainers(cluster, options);
}

/** Logs in to a machine. The code for it is loaded only when it is used. */
export async function openSshHost(options: SshHostOptions): Promise<Host> {
  return (await import("./hosts/ssh/ssh-host.ts")).openSshHost(options);
}

/** Sets up a login without a password: asks for the password once more, and stores our key on the host. */
export async function setUpKeys(options: SshHostOptions): Promise<KeySetup> {
  return (await import("./hosts/ssh/key-setup.ts")).setUpKeys(options);
}
