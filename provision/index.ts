/**
 * Creates, changes and observes clusters on machines: their folders, their processes, and the plan from the current
 * state to the desired state.
 */
import type { ContainersOptions, RemoveContainersOptions } from "./hosts/containers/containers.ts";
import type { KeySetup } from "./hosts/ssh/key-setup.ts";
import type { SshHostOptions } from "./hosts/ssh/ssh-host.ts";
import type { Host } from "./site/host.ts";

export type { NetworkFault } from "../src/runtime/index.ts";
export { apacheExposedError, describeUnagreedExposure, withExposureAgreed } from "./access/apache-consent.ts";
export { applyFirewall, checkFirewall } from "./access/firewall.ts";
export { forwardToLogin, type LoginForwardOptions } from "./access/forward-to-login.ts";
export { allowSourceRule, isAllowSource, toAllowValue } from "./cluster/allow-list.ts";
export {
  type ClusterSpec,
  defaultSpec,
  getDefaultSupervisorCount,
  getWorkerStormVersion,
  isAutomaticPorts,
  needsMoreMachines,
} from "./cluster/cluster-spec.ts";
export { listInternalNodes, toInternalLayout } from "./cluster/compute-layout.ts";
export { editClusterFile } from "./cluster/edit-cluster-file.ts";
export { type ClusterFile, formatClusterFileCopy, readCopy } from "./cluster/file-copy.ts";
export { getFirewallScriptPath } from "./cluster/firewall-script.ts";
export { commandsMb, estimateFootprints, type Footprint } from "./cluster/footprint.ts";
export { buildGrafanaDashboards } from "./cluster/grafana.ts";
export { formatHosts, parseHosts } from "./cluster/host-list.ts";
export { buildLoginArgs } from "./cluster/hosts-scripts.ts";
export {
  type ClusterLayout,
  countNodes,
  type Daemon,
  formatClusterFolder,
  getFolderOnNode,
  listAllDaemons,
  listEndpoints,
  listUiUrls,
  type Node,
  type Role,
} from "./cluster/layout.ts";
export { describeUncheckedPorts, listUncheckedDaemons, openPortLines, toPortRanges } from "./cluster/open-ports.ts";
export { parseClusterFile, readClusterFile, readClusterFileText } from "./cluster/read-cluster-file.ts";
export {
  describeServiceAddress,
  getClusterServices,
  getServiceEndpoint,
  listKnownServers,
  type ServiceConfig,
} from "./cluster/service-daemons.ts";
export { getTraits } from "./cluster/target-traits.ts";
export { formatClusterFile } from "./cluster/template.ts";
export { formatDebuggerName } from "./forwarder/debugger-forwards.ts";
export type { ForwardedPorts } from "./forwarder/plan.ts";
export type { MachineFacts, TakenPort } from "./host-problems/machine-facts.ts";
export { checkResources } from "./host-problems/resource-rules.ts";
export { chooseDefaultHome, getHomeForUser } from "./hosts/default-home.ts";
export { canCreateFolder, findMissingNames, type MissingNames, writeNames } from "./hosts/host-names.ts";
export { HostPool, toSshEntry } from "./hosts/host-pool.ts";
export { fetchJavaNodes, planJavaOnNodes } from "./hosts/java-on-nodes.ts";
export {
  type HostFacts,
  type HostInspection,
  type HostSystem,
  inspectHostSystem,
  inspectHosts,
  parseHostFacts,
} from "./hosts/preflight/host-facts.ts";
export { serveNode } from "./hosts/serve-node.ts";
export type { SshHostOptions } from "./hosts/ssh/ssh-host.ts";
export { findListenError, launchDaemon } from "./machine/launch-daemon.ts";
export { writePidFile } from "./machine/managed-process.ts";
export {
  addUserCommand,
  planUserCommand,
  removeUserCommand,
  type ShellEnvironment,
  type UserCommandPlan,
} from "./machine/user-command.ts";
export { adoptFromFile } from "./operations/adopt-from-file.ts";
export { findBusyPort } from "./operations/busy-ports.ts";
export { changeAllowList, readAllowList } from "./operations/change-allow-list.ts";
export {
  type ClusterRequest,
  ensureUp,
  type ScaleChange,
  scaleCluster,
  up,
  upgrade,
  useDefaultScheduler,
} from "./operations/change-cluster.ts";
export { chooseProcesses, requireNode } from "./operations/choose.ts";
export { chooseProcessesOrComponent } from "./operations/choose-component.ts";
export { chooseEnsemblePorts } from "./operations/choose-ports.ts";
export { readEditableFile, readRunningFile } from "./operations/cluster-file.ts";
export {
  converge,
  type Preflight,
  type StoppedTopologies,
  type UpCallbacks,
  type UpOptions,
  type UpResult,
} from "./operations/converge.ts";
export { createSite, loadSiteForRemoval } from "./operations/create-site.ts";
export { type DownOptions, down } from "./operations/down.ts";
export { addNetworkFault, healNetwork, healProcesses } from "./operations/faults.ts";
export {
  forwardDebuggers,
  readForwarder,
  resumeForwarder,
  startForwarder,
  stopForwarder,
} from "./operations/forwarder.ts";
export { claimPorts, findFreePortBlock, findTakenPort } from "./operations/free-ports.ts";
export { openHealthSource } from "./operations/health-source.ts";
export {
  findFileToEdit,
  readForEditing,
  requireCreatable,
  saveAndStartCluster,
  saveCluster,
} from "./operations/init.ts";
export { readReservedOffsets, releaseOffset, reserveOffset } from "./operations/lab-reservations.ts";
export { withClusterLock } from "./operations/lock.ts";
export { findOtherNimbus, otherClusterError, unnamedClusterError } from "./operations/other-cluster.ts";
export { recordPreparation } from "./operations/preparing-processes.ts";
export { findNetworkProblems, probeNetwork } from "./operations/probe-network.ts";
export { findResourceProblems } from "./operations/probe-resources.ts";
export { readLogs } from "./operations/read-logs.ts";
export { readDeployedEngine } from "./operations/refuse-move.ts";
export { fetchWorkerLosses, isNimbusResponding } from "./operations/state-facts.ts";
export {
  type ClusterStatus,
  diagnoseCluster,
  diagnoseHandBuiltCluster,
  fetchClusterStatus,
  fetchHandBuiltStatus,
  refuseBrokenCluster,
  refuseIdleCluster,
} from "./operations/status.ts";
export { prepareClient } from "./operations/stored-state.ts";
export { requireReachableHosts, surveyHosts } from "./operations/survey-hosts.ts";
export { prepareChange, prepareUp } from "./operations/up.ts";
export { listSteps, type Plan, type PlanStep } from "./plan/actions.ts";
export { confirmLosses, describePlannedLoss, type Loss, needsConsent } from "./plan/loss.ts";
export { listKeptComponents, listMemoryLoss } from "./plan/losses.ts";
export { callAnyNimbus } from "./processes/call-nimbus.ts";
export { readNetworkFaults } from "./processes/fault-file.ts";
export { logSources } from "./processes/log-sources.ts";
export { findOtherComputer } from "./processes/other-computer.ts";
export type { NamedEntry } from "./processes/read-local-logs.ts";
export { readWorkerResults } from "./processes/results.ts";
export { findStaleListeners, type StaleListener } from "./processes/stale-listeners.ts";
export { findStalePidFiles, removeStalePidFile } from "./processes/stale-pid-files.ts";
export type { Host, Hosts, RunOptions, RunResult, UserTerminal } from "./site/host.ts";
export {
  getClusterFilePath,
  listClusterNames,
  listDeletedClusters,
  loadCluster,
  type ProvisionContext,
  requireCluster,
  requireOnlyCluster,
  resolveClusterLayout,
} from "./site/provision-context.ts";
export { refuseOldSoftware, refuseOldZooKeeperForJava } from "./site/refuse-old-software.ts";
export type { PreparedUp, ProcessRow, Site } from "./site/site.ts";
export {
  connectString,
  type EnsembleLayout,
  layoutEnsemble,
  serversMax,
} from "./zookeeper-ensemble/layout.ts";
export {
  fetchEnsembleStatus,
  launchEnsemble,
  type ServerSelection,
  selectServers,
  startServers,
  stopServers,
} from "./zookeeper-ensemble/operations.ts";
export { readEnsemble, type ServerStatus } from "./zookeeper-ensemble/servers.ts";

/** Returns the JSON Schema of cluster.yaml, for editors. */
export async function loadClusterJsonSchema(): Promise<unknown> {
  return (await import("./cluster/cluster-schema.ts")).buildClusterJsonSchema();
}

/** Finds or creates each node's container. The implementation is loaded lazily. */
export async function openContainers(options: ContainersOptions): Promise<Host[]> {
  const { makeContainers, reachContainer } = await import("./hosts/containers/containers.ts");
  await makeContainers(options);
  return Promise.all(options.nodes.map(({ name }) => reachContainer(options, name)));
}

/** Removes the containers of a cluster, and everything that belongs to them. */
export async function removeContainers(cluster: string, options: RemoveContainersOptions): Promise<void> {
  return (await import("./hosts/containers/containers.ts")).removeContainers(cluster, options);
}

/** Logs in to a machine over SSH. The implementation is loaded lazily. */
export async function openSshHost(options: SshHostOptions): Promise<Host> {
  return (await import("./hosts/ssh/ssh-host.ts")).openSshHost(options);
}

/** Sets up a login without a password: asks for the password once more, and stores our key on the host. */
export async function setUpKeys(options: SshHostOptions): Promise<KeySetup> {
  return (await import("./hosts/ssh/key-setup.ts")).setUpKeys(options);
}
export { opensPorts } from "./access/opening.ts";
export type { AllowChange } from "./cluster/allow-list.ts";
export { hideServicePasswords } from "./cluster/external-servers.ts";
export { describeIdleLimit } from "./cluster/idle-limit.ts";
export { getHostName, getNodeHostName, toNodeName } from "./cluster/node-part.ts";
export { dataLossError } from "./data-loss/errors.ts";
export { mayHaveResults } from "./data-loss/has-results.ts";
export { hostLeftError } from "./hosts/errors.ts";
export { listListeners, listProxiedServices } from "./hosts/listeners.ts";
export { fileSystemScript } from "./hosts/preflight/probe-script.ts";
export { javaFrame } from "./machine/exit-reason.ts";
export { getLaunchFilePath } from "./machine/managed-process.ts";
export { listPermissiveHosts } from "./operations/change-allow-list.ts";
export { findMemoryShortages } from "./operations/memory-shortages.ts";
export { restartProcesses } from "./operations/restart.ts";
export { findCodeCopies, finishRestore, forgetTopology, restoreCode } from "./operations/restore-code.ts";
export { listLocalClusterServices, openKafkaServices } from "./operations/services.ts";
export { checkIdleKafka, stopIfIdle } from "./operations/stop-idle.ts";
export { uploadWorkerStorm } from "./operations/worker-storm.ts";
export { findLostCode, lostCodeError } from "./processes/lost-code.ts";
export { runScript } from "./site/run-script.ts";
export type { WorkerReport } from "./site/site.ts";
