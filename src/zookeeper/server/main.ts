/**
 * Runs one server from startup to shutdown: database, client port, role, purge, admin port. The quorum's code is loaded
 * only when zoo.cfg describes an ensemble.
 */

import { servePages } from "../../network/http/index.ts";
import { createMetricsPage } from "../../network/metrics/index.ts";
import {
  decodeText,
  defineError,
  exitCodes,
  formatCopyCommand,
  getErrorMessage,
  isStormLabError,
  suggest,
  suggestCommand,
} from "../../platform/base/index.ts";
import { type Runtime, Scope, systemFeatures, tryListen } from "../../runtime/index.ts";
import { openAdminServer } from "./admin/admin-server.ts";
import { collectPrometheusFamilies } from "./admin/prometheus-families.ts";
import { versionText } from "./admin/version.ts";
import { isEnsemble, parseZooConfig, type ZooConfig } from "./config/config.ts";
import { findClientHost, getLocalClientHost, listHostNames } from "./config/config-hosts.ts";
import { readMyId } from "./config/my-id.ts";
import type { ServerSpec } from "./config/server-spec.ts";
import { FileDatabase, versionFolder } from "./disk/file-database.ts";
import { schedulePurge } from "./disk/purge.ts";
import { electionPortError } from "./errors.ts";
import type { ElectionStatus } from "./quorum/index.ts";
import { Preparer } from "./requests/preparer.ts";
import { SessionTracker } from "./requests/session-tracker.ts";
import { ZooKeeperServer } from "./server.ts";
import { StandaloneRole } from "./standalone.ts";

export { getLocalClientHost, readMyId };

export interface RunningServer {
  readonly server: ZooKeeperServer;
  readonly config: ZooConfig;
  /** The port for clients. Null means that the configuration opens none. */
  readonly clientPort: number | null;
  /** The admin server's port, or null unless admin.enableServer is set. */
  readonly adminPort: number | null;
  /** Returns the server's status in its ensemble's election; null for a standalone server. */
  readonly electionStatus: () => ElectionStatus | null;
  /** Rejects on a fatal error; never resolves. */
  readonly failed: Promise<never>;
  /** Stops gracefully: no more responses are sent, and all acknowledged writes are on disk. */
  stop(): Promise<void>;
}

/** Reads the zoo.cfg at `path`. Throws SL-ZK-CONFIG-… errors. */
export async function readZooConfig(runtime: Runtime, path: string): Promise<ZooConfig> {
  runtime.log.info(`Reading configuration from: ${path}`);
  try {
    const text = decodeText(await runtime.fs.readFile(path), path);
    return parseZooConfig(text, path, systemFeatures.hasDrives);
  } catch (error) {
    throw isStormLabError(error) ? error : await unreadableConfigError(runtime, path, error);
  }
}

const zkConfigReadError = defineError({
  code: "SL-ZK-CONFIG-READ",
  meaning: {
    en: "The server's configuration file does not exist or cannot be read. ZooKeeper ships with zoo_sample.cfg but reads zoo.cfg.",
    zh: "服务器的配置文件不存在或无法读取。ZooKeeper 自带的是 zoo_sample.cfg，而实际读取的是 zoo.cfg。",
  },
  hint: {
    en: "Copy zoo_sample.cfg to zoo.cfg, or specify another file with --config.",
    zh: "把 zoo_sample.cfg 复制为 zoo.cfg，或用 --config 指定别的文件。",
  },
  exitCode: exitCodes.preflight,
});

/** Explains an unreadable zoo.cfg, including the common mistake of not renaming zoo_sample.cfg. */
async function unreadableConfigError(runtime: Runtime, path: string, error: unknown): Promise<unknown> {
  const slash = path.lastIndexOf("/");
  const sample = `${slash < 0 ? "" : path.slice(0, slash + 1)}zoo_sample.cfg`;
  if ((await runtime.fs.stat(path)) !== null) {
    return zkConfigReadError({
      what: {
        en: `${path} cannot be read: ${getErrorMessage(error)}`,
        zh: `无法读取 ${path}：${getErrorMessage(error)}`,
      },
      why: { en: "it is not a readable file", zh: "该路径不是可读的文件" },
      hint: {
        en: "check that the path is a file and that you have permission to read it",
        zh: "请确认该路径是文件，且你有读取权限",
      },
    });
  }
  const hasSample = (await runtime.fs.stat(sample)) !== null;
  return zkConfigReadError({
    what: { en: `${path} does not exist`, zh: `${path} 不存在` },
    why: hasSample
      ? {
          en: `the folder contains only zoo_sample.cfg, but ZooKeeper reads zoo.cfg, so the server cannot start and client \
connections are refused`,
          zh: "文件夹里只有 zoo_sample.cfg，而 ZooKeeper 读的是 zoo.cfg。所以服务器不会启动，客户端的连接会被拒绝",
        }
      : { en: "the server needs a configuration file", zh: "服务器需要一个配置文件" },
    hint: hasSample
      ? suggestCommand(formatCopyCommand(sample, path))
      : suggest(
          {
            en: "specify your file with --config, or run `{0}` to generate one and start the server",
            zh: "请用 --config 指定配置文件，或运行 `{0}` 生成配置文件并启动服务器",
          },
          "storm-lab zookeeper ensemble --servers 1",
        ),
  });
}

/**
 * Resolves when a standalone server answers clients, or when a member of an ensemble looks for its leader.
 * It opens ports before it touches folders, so a second server that was started by mistake ends before it can change
 * the first one's files. `signal` stops the server, also while it starts.
 */
export function startServer(runtime: Runtime, config: ZooConfig, signal?: AbortSignal): Promise<RunningServer> {
  const scope = new Scope(runtime, signal);
  return scope.start(() => openServer(runtime, config, scope));
}

async function openServer(runtime: Runtime, config: ZooConfig, scope: Scope): Promise<RunningServer> {
  for (const warning of config.warnings) runtime.log.warn(warning);
  const ensemble = isEnsemble(config);
  const serverId = ensemble ? await readMyId(runtime, config) : 0;
  logLimits(runtime, config);
  const listed = config.servers.get(serverId)?.type;
  if (ensemble && listed !== config.peerType) {
    runtime.log.warn(
      `Peer type from servers list (${listed}) doesn't match peerType (${config.peerType}). Defaulting to servers list.`,
    );
  }
  runtime.log.info(ensemble ? "Starting quorum peer" : "Starting server");
  const quorum = ensemble ? await import("./quorum/index.ts") : null;
  const configText = quorum?.formatConfigText(config) ?? null;
  const database = scope.use(new FileDatabase(runtime, { ...config, configText }));
  const server = new ZooKeeperServer(runtime, config, database);
  server.serverId = serverId;
  server.ensembleLines = describeEnsemble(config, serverId, configText);
  database.onFailure((error) => server.fail(error));
  const adminPort = await openPorts(runtime, config, server, scope);
  scope.signal.throwIfAborted();
  const loading = database.load();
  // The database must not be closed while it loads.
  scope.defer(() => Promise.allSettled([loading]));
  await loading;
  scope.defer(schedulePurge(runtime, database, config.purge));
  let getElectionStatus: RunningServer["electionStatus"] = () => null;
  if (quorum === null) serveStandalone(runtime, config, server, database);
  else {
    const peer = new quorum.QuorumPeer({ runtime, config, myId: serverId, database, host: server });
    server.leaderId = () => peer.leaderSid;
    getElectionStatus = () => peer.electionStatus;
    const ended = peer.run().catch((error: unknown) => server.fail(error));
    scope.defer(() => {
      peer.close();
      return ended;
    });
  }
  return {
    server,
    config,
    clientPort: server.clientPort,
    adminPort,
    electionStatus: getElectionStatus,
    failed: server.failed,
    stop: () => scope.close(),
  };
}

function logLimits({ log }: Runtime, config: ZooConfig): void {
  log.info(`Server environment:zookeeper.version=${versionText}`);
  log.info(`tickTime set to ${config.tickTimeMs} ms`);
  log.info(`minSessionTimeout set to ${config.minSessionTimeoutMs} ms`);
  log.info(`maxSessionTimeout set to ${config.maxSessionTimeoutMs} ms`);
  log.info(`datadir ${config.dataLogDir}/${versionFolder} snapdir ${config.dataDir}/${versionFolder}`);
}

/** Returns the lines that `conf` adds in an ensemble. Source: QuorumPeer's part of ZooKeeperServerConf in 3.8. */
function describeEnsemble(config: ZooConfig, serverId: number, membership: string | null): string[] {
  const own = config.servers.get(serverId);
  if (membership === null || own === undefined) return [];
  return [
    `initLimit=${config.initLimit}`,
    `syncLimit=${config.syncLimit}`,
    "electionAlg=3",
    `electionPort=${own.electionPort}`,
    `quorumPort=${own.quorumPort}`,
    `peerType=${own.type === "observer" ? 1 : 0}`,
    "membership: ",
    ...membership.split("\n"),
  ];
}

/** Opens the client, metrics and admin ports, and returns the admin port. The election port is only tested here. */
async function openPorts(
  runtime: Runtime,
  config: ZooConfig,
  server: ZooKeeperServer,
  scope: Scope,
): Promise<number | null> {
  const own = config.servers.get(server.serverId) ?? [...config.servers.values()][0];
  const port = config.clientPort ?? own?.client?.port ?? null;
  if (port !== null) await server.listen(port, findClientHost(config, server.serverId));
  scope.use(server);
  if (isEnsemble(config) && own !== undefined) await tryElectionPort(runtime, config, own);
  if (config.metrics !== null) scope.use(await openMetrics(runtime, config.metrics, server));
  if (!config.admin.enabled) return null;
  return scope.use(await openAdminServer(runtime, server, config.admin)).port;
}

/** Serves the Prometheus metrics. Source: PrometheusMetricsProvider of 3.8. */
async function openMetrics(
  runtime: Runtime,
  address: NonNullable<ZooConfig["metrics"]>,
  server: ZooKeeperServer,
): Promise<AsyncDisposable> {
  const { log } = runtime;
  log.info(`Starting /metrics HTTP endpoint at host: ${address.host ?? "0.0.0.0"}, port: ${address.port}`);
  const page = createMetricsPage(runtime, () => collectPrometheusFamilies(server));
  const options = {
    name: "ZooKeeper's metrics",
    portKey: "metricsProvider.httpPort",
    ...address,
    names: listHostNames(server.config),
  };
  return servePages(runtime, options, { "/metrics": page });
}

async function tryElectionPort(runtime: Runtime, config: ZooConfig, own: ServerSpec): Promise<void> {
  const host = config.quorumListenOnAllIps ? {} : { host: own.host };
  try {
    await tryListen(runtime, { port: own.electionPort, ...host });
  } catch (error) {
    throw electionPortError(error, own.host, own.electionPort, own.id);
  }
}

function serveStandalone(runtime: Runtime, config: ZooConfig, server: ZooKeeperServer, database: FileDatabase): void {
  const sessions = new SessionTracker(config.tickTimeMs, runtime.clock.monotonicMs());
  const { extendedTypesEnabled, enforceQuota, skipAcl } = config;
  const preparer = new Preparer(database.tree, sessions, { extendedTypesEnabled, enforceQuota, skipAcl });
  server.serve(
    new StandaloneRole(runtime, {
      host: server,
      database,
      sessions,
      preparer,
      reaper: { checkMs: config.containerCheckMs, perMinute: config.containersPerMinute },
    }),
  );
}
