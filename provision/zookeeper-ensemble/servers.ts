/** Starts, stops and observes the servers of an ensemble on this machine. */

import { exitCodes, retryProbe, type StormLabError } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import {
  checkAddressHint,
  describeListenFailure,
  isPortTaken,
  listFolderIfExists,
  type NetError,
  type Runtime,
} from "../../src/runtime/index.ts";
import { askServerMode, loadZooKeeperServer, type ServerMode, zkPortBusyError } from "../../src/zookeeper/index.ts";
import { endProcess } from "../machine/end-process.ts";
import { findListenError, launchDaemon } from "../machine/launch-daemon.ts";
import { type ManagedProcess, readPidFile } from "../machine/managed-process.ts";
import { clusterFolder, type EnsembleLayout, type EnsembleServer, getServerPaths, parseServerId } from "./layout.ts";

export type ServerRole = ServerMode | "stopped";

export interface ServerStatus {
  readonly id: number;
  /** `looking`: the server runs, but cannot serve without a quorum. `stopped`: there is no process. */
  readonly role: ServerRole;
  readonly pid: number | null;
  readonly client: number;
  readonly quorum: number;
  readonly election: number;
  readonly dataDir: string;
}

/** Reads the ensemble in `dir` from the present zoo.cfg of each server. Null means that there is none. */
export async function readEnsemble(runtime: Runtime, dir: string): Promise<EnsembleLayout | null> {
  const names = await listFolderIfExists(runtime.fs, `${dir}/${clusterFolder}`);
  const ids = names.map(parseServerId).filter((id) => id !== null);
  if (ids.length === 0) return null;
  const { readZooConfig, getLocalClientHost } = await loadZooKeeperServer();
  let tickTimeMs = 0;
  const servers: EnsembleServer[] = [];
  for (const id of ids) {
    const files = getServerPaths(dir, id);
    const config = await readZooConfig(runtime, files.configFile);
    tickTimeMs = config.tickTimeMs;
    const spec = config.servers.get(id);
    servers.push({
      ...files,
      host: getLocalClientHost(config, id),
      dataDir: config.dataDir,
      dataLogDir: config.dataLogDir,
      pidFile: `${config.dataDir}/zookeeper_server.pid`,
      clientPort: config.clientPort ?? spec?.client?.port ?? 0,
      quorumPort: spec?.quorumPort ?? 0,
      electionPort: spec?.electionPort ?? 0,
    });
  }
  return { dir, tickTimeMs, metricsBase: null, apacheHome: null, servers, superDigest: null };
}

export async function fetchServerStatus(runtime: Runtime, server: EnsembleServer): Promise<ServerStatus> {
  const pid = await findRunningPid(runtime, server);
  const { id, clientPort: client, quorumPort: quorum, electionPort: election, dataDir } = server;
  const ask = () => askServerMode(runtime, { host: server.host, port: server.clientPort });
  const role = pid === null ? "stopped" : ((await retryProbe(ask, (answer) => answer === null)) ?? "looking");
  return { id, role, pid, client, quorum, election, dataDir };
}

/** Returns the pid from the pid file, unless the server has exited or the pid has been reused. */
export async function findRunningPid(runtime: Runtime, server: EnsembleServer): Promise<number | null> {
  return (await findServerProcess(runtime, server))?.pid ?? null;
}

/** Starts the server with its own output file. A `detached` server outlives this process. */
export async function startEnsembleServer(runtime: Runtime, server: EnsembleServer, detached: boolean): Promise<void> {
  const daemon = { id: `zookeeper${server.id}`, role: "zookeeper", folder: server.home };
  const args = ["zookeeper", "--config", server.configFile];
  await launchDaemon(runtime, { ...server, ...daemon, args }, detached);
}

/** Sends SIGTERM, and SIGKILL after 10 s. Returns false when the server did not run. */
export async function stopEnsembleServer(runtime: Runtime, server: EnsembleServer): Promise<boolean> {
  const process = await findServerProcess(runtime, server);
  if (process !== null) await endProcess(runtime, process);
  return process !== null;
}

/** Throws SL-ZK-PORT-BUSY for the first taken port. */
export async function requireFreePorts(runtime: Runtime, servers: readonly EnsembleServer[]): Promise<void> {
  for (const server of servers) {
    for (const [port, use] of [
      [server.clientPort, { en: "clients", zh: "客户端端口" }],
      [server.quorumPort, { en: "the quorum", zh: " quorum 端口" }],
      [server.electionPort, { en: "the election", zh: "选举端口" }],
    ] as const) {
      const problem = await findListenError(runtime, server.host, port);
      if (problem !== null)
        throw portBusyError(
          port,
          { en: `${use.en} of server ${server.id}`, zh: `服务器 ${server.id} 的${use.zh}` },
          problem,
        );
    }
  }
}

function findServerProcess(runtime: Runtime, { id, pidFile }: EnsembleServer): Promise<ManagedProcess | null> {
  return readPidFile(runtime, `zookeeper${id}`, pidFile);
}

type ServerAddress = Pick<EnsembleServer, "host" | "clientPort">;

/** Queries a server's role. Returns `looking` if the server does not respond. */
export async function fetchServerRole(runtime: Runtime, server: ServerAddress): Promise<ServerRole> {
  return (await askServerMode(runtime, { host: server.host, port: server.clientPort })) ?? "looking";
}

function portBusyError(port: number, use: Text, cause: NetError): StormLabError {
  return zkPortBusyError({
    what: {
      en: `cannot use port ${port} for ${use.en} (${cause.code})`,
      zh: `端口 ${port}（${use.zh}）无法监听（${cause.code}）`,
    },
    why: describeListenFailure(cause),
    hint: !isPortTaken(cause)
      ? checkAddressHint
      : {
          en: "stop the program that is using the port or, for a new ensemble, run the command again with --port-base 16000",
          zh: "请停止占用端口的程序；如果是新建集群，也可加上 --port-base 16000 改用其他端口",
        },
    exitCode: exitCodes.conflict,
    cause,
  });
}
