/**
 * The Runtime is the only way to time, random numbers, sockets, files, databases, processes, threads and the log.
 * `real/` implements it with Node. `simulated/` implements it with virtual time, and with a network and disks that
 * fail, all determined by one seed.
 */

export { type AccessKey, sendRequest } from "./access/access-protocol.ts";
export { type AccessServerConfig, serveAccess } from "./access/access-server.ts";
export { allUsersSource, formatUserSource, isUserSource, parseUserSource } from "./access/accounts.ts";
export {
  type AllowEntry,
  type AllowList,
  formatAllowList,
  getAccessKeyPath,
  getAllowListPath,
  listAllowedSources,
  parseAllowList,
  type Refusal,
  type ServiceName,
  serviceNames,
} from "./access/allow-list.ts";
export { ListenerCheck } from "./access/listener-check.ts";
export { findOtherAccount } from "./access/other-account.ts";
export { describeRefusal, formatAllowCommand, notAllowedError, parseRefusal } from "./access/refusal.ts";
export { explainClientError, formatServiceRefusal, formatUnreachableServer } from "./access/service-messages.ts";
export { openTunnel } from "./access/tunnel.ts";
export {
  formatAddress,
  isLoopback,
  listenHost,
  loopbackAddress,
  normalizeAddress,
  tryListen,
  urlEncode,
} from "./addresses.ts";
export { type Calls, Channel, createNotifier, type Notifier } from "./channel/channel.ts";
export { type ChildChannel, spawnChild, startThread, type ThreadChannel } from "./channel/children.ts";
export { type Thrown, thrownFromData, thrownToData } from "./channel/thrown.ts";
export { ConnectionTable, TableConnection } from "./connection-table.ts";
export { buildFormatFile, dataFormats, requireDataFormat, requireFolderFormat } from "./data-format.ts";
export { parseDatabaseAddress } from "./databases/address.ts";
export { databaseRefusedError, findRefusedStatements } from "./databases/errors.ts";
export { type Endpoint, isAddressOf, redirectRedis } from "./databases/external-server.ts";
export { computeGateState, type FaultPlan, type NetworkFault, parseFaultPlan } from "./faults/fault-plan.ts";
export { copyFolder, createTemporaryFolder, listFiles, type TemporaryFolder } from "./folders.ts";
export { forwardPort, type PortForward } from "./forward-port.ts";
export { ForwardingSocket } from "./forwarding-socket.ts";
export { checkAddressHint, describeListenFailure, isPortTaken } from "./listen-failure.ts";
export { createLog, type LogLine, type LogSink } from "./log.ts";
export {
  ignoreDenied,
  ignoreMissing,
  listFolderIfExists,
  readBytesIfExists,
  readTextIfExists,
  readUserTextIfExists,
} from "./optional-files.ts";
export { pause, waitForAbort, withTimeout } from "./pause.ts";
export { hashText, SeededRandom } from "./random.ts";
export { readBytes } from "./read-bytes.ts";
export { findAllowList } from "./real/allow-list-file.ts";
export { listBsdProcesses } from "./real/bsd-machine.ts";
export { portsFileName, readClusterPorts, selectClusterPorts } from "./real/cluster-ports.ts";
export { realFileSystem } from "./real/file-system.ts";
export { readFreeBytes } from "./real/free-space.ts";
export {
  findKnownServer,
  findServerCluster,
  isForwardedPort,
  type KnownServer,
  readClusterServer,
  selectServersFile,
  serversFileName,
} from "./real/known-servers.ts";
export { asNodeVariable, getPayload } from "./real/launcher.ts";
export { createLinuxAccounts } from "./real/linux-accounts.ts";
export { createOutputSink } from "./real/log-sinks.ts";
export { readModuleSource } from "./real/module-source.ts";
export { getNetErrorCode } from "./real/net.ts";
export { createLineSplitter } from "./real/output-lines.ts";
export { readPackageName } from "./real/package-name.ts";
export { getHomeFolder, getLabHome, platform, thisSystem } from "./real/platform.ts";
export { createPrivateTls } from "./real/private-tls.ts";
export { listProcessTree } from "./real/process-tree.ts";
export { raiseSignal } from "./real/processes.ts";
export { createRealRuntime, type RealRuntimeOptions } from "./real/real-runtime.ts";
export { replaceProcess } from "./real/replace-process.ts";
export { openRotatingFile, type RotatingFile } from "./real/rotating-file.ts";
export {
  addNodeFlags,
  executableNames,
  getPackageFolder,
  getSelfCommand,
  isSingleFile,
  privateInspectorFlag,
  requirePackagePart,
} from "./real/self-command.ts";
export { parseSubnet } from "./real/subnet.ts";
export { isOwnServerIn, parseTcpTable, tcpTableFiles } from "./real/tcp-table.ts";
export { divertPorts, findMovedServers, redirectUsualPorts } from "./real/usual-ports.ts";
export { releaseMemory } from "./real/v8-flags.ts";
export { openInspector, startCpuWatchdog, startLoopWatchdog, waitForInspector } from "./real/watchdogs.ts";
export { hasOwnConsole } from "./real/windows/kernel.ts";
export { makeDurableDirectory, replaceFile, replacePrivateFile } from "./replace-file.ts";
export { type Pause, RunningClock } from "./running-clock.ts";
export {
  type Child,
  type Clock,
  type ConnectOptions,
  type Database,
  type ExitStatus,
  type FileHandle,
  type FileSystem,
  FsError,
  type Links,
  type Listener,
  type ListenerAccount,
  type ListenOptions,
  type Log,
  type LogLevel,
  type Net,
  NetError,
  type ParentChannel,
  type Pipe,
  type PullLink,
  type PushLink,
  type Random,
  type ReplyLink,
  type RequestHandler,
  type RequestLink,
  type Runtime,
  type Signal,
  type Socket,
  type SocketHandlers,
  type SpawnOptions,
  type Statement,
  type Timer,
  type Timers,
} from "./runtime.ts";
export { type RunningDaemon, Scope } from "./scope.ts";
export { findProgram, isOnPath, listPathFolders, listProgramFiles } from "./search-path.ts";
export { getLinkRecordPath, getSharedLinkPath, getSharedManifestPath } from "./shared-install-paths.ts";
export { describeFullDisk, toShortageError } from "./shortage.ts";
export { findSshLogin, type SshLogin } from "./ssh-login.ts";
export { type SystemFeatures, systemFeatures } from "./system-features.ts";
export type { MemoryUsage, ThreadEnd, Threads } from "./threads.ts";
export { stretchTimeout, waitFor } from "./wait-for.ts";
export { type Overrun, startWorkLimit } from "./work-limit.ts";
