/**
 * Collects the facts about one ZooKeeper server, storm-lab's or Apache's: its zoo.cfg, its data folder and its
 * responses.
 */

import { formatCopyCommand } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import { ignoreDenied, listFolderIfExists, NetError, type Runtime } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import {
  loadZooKeeperServer,
  parseServerVersion,
  sendFourLetterWord,
  type ZooConfig,
} from "../../../src/zookeeper/index.ts";
import { parseLateClients } from "../daemon-log.ts";
import { readTail } from "../file-tail.ts";
import { error, reportThrown } from "../finding.ts";

export interface ServerFacts {
  readonly configFile: string;
  /** The parsed configuration, or null if the file is invalid, in which case `problem` gives the reason. */
  readonly config: ConfigFacts | null;
  readonly problem: Problem | null;
  /** The server id inferred from the configuration's location, or null if none can be inferred. */
  readonly ownId: number | null;
  /** The id of the only `server.N` line that names this machine, if the others name other machines. */
  readonly machineId?: number | null;
  /** The content of the myid file, or null if the file is missing. */
  readonly myid: string | null;
  /** The size of the snapshots and logs. */
  readonly dataBytes: number;
  readonly answer: ServerResponse;
  /** How often, within ten minutes, a client reconnected to an expired session. */
  readonly lateClients: number;
  /** The command that starts the server. */
  readonly start: string | Text;
}

export interface ConfigFacts extends Pick<ZooConfig, "dataDir" | "dataLogDir" | "clientPort" | "quorumListenOnAllIps"> {
  readonly servers: readonly {
    readonly id: number;
    readonly host: string;
    readonly quorumPort: number;
    readonly electionPort: number;
  }[];
  /** The sorted lines `server.N=…`. */
  readonly serverLines: readonly string[];
  /** The autopurge interval. 0 means that old snapshots and logs are never deleted. */
  readonly purgeHours: number;
}

/** The zoo.cfg settings that locate a server and its data. */
export interface ServerSettings
  extends Pick<
    ZooConfig,
    "dataDir" | "dataLogDir" | "clientPort" | "clientAddress" | "servers" | "quorumListenOnAllIps"
  > {
  readonly purge: Pick<ZooConfig["purge"], "intervalHours">;
}

export interface ServerResponse {
  /**
   * The server's mode, or one of these states. `absent`: the port is not open. `silent`: the server accepts connections
   * but never responds. `closed`: it closes them without a response of ZooKeeper's. `looking`: it runs but does not
   * serve. `restricted`: the four-letter word is disabled.
   */
  readonly state: "absent" | "silent" | "closed" | "looking" | "restricted" | ServingMode;
  /** The counters from `mntr`, or null if they are unavailable. */
  readonly counters: ReadonlyMap<string, number> | null;
  /** The server's version, if it is serving. */
  readonly version?: string | undefined;
}

type ServingMode = "leader" | "follower" | "observer" | "standalone";

export interface ServerTarget {
  readonly configFile: string;
  readonly ownId: number | null;
  readonly start: string | Text;
}

/** Collects the facts. If `settings` is omitted, the zoo.cfg is parsed as storm-lab's own server would parse it. */
export async function gatherServerFacts(
  runtime: Runtime,
  target: ServerTarget,
  settings?: ServerSettings,
): Promise<ServerFacts> {
  const read = settings === undefined ? await readConfig(runtime, target.configFile) : { config: settings };
  if ("problem" in read) {
    const answer = { state: "absent", counters: null } as const;
    return { ...target, ...read, config: null, myid: null, dataBytes: 0, answer, lateClients: 0 };
  }
  const { config } = read;
  const ownId = target.ownId ?? findIdByPort(config, target.configFile) ?? findIdByName(config, target.configFile);
  const host = (await loadZooKeeperServer()).getLocalClientHost(config, ownId ?? 0);
  const myid = await readTail(runtime, `${config.dataDir}/myid`);
  const clientPort = config.clientPort ?? config.servers.get(Number(myid ?? ownId ?? -1))?.client?.port ?? null;
  const [dataBytes, lateClients, answer] = await Promise.all([
    measureData(runtime, [...new Set([config.dataDir, config.dataLogDir])]),
    countLateClients(runtime, target.configFile).catch((error: unknown) => ignoreDenied(error, 0)),
    clientPort === null ? null : queryServer(runtime, { host, port: clientPort }),
  ]);
  return {
    ...target,
    config: toConfigFacts({ ...config, clientPort }),
    problem: null,
    ownId,
    myid: myid?.trim() ?? null,
    dataBytes,
    lateClients,
    answer: answer ?? { state: "absent", counters: null },
  };
}

const tenMinutesMs = 600_000;

/** Counts expired sessions in the server's `logs` folder, which is next to its `conf` folder. */
async function countLateClients(runtime: Runtime, configFile: string): Promise<number> {
  const folder = configFile.replace(/[^/]*\/[^/]*$/, "logs");
  const names = await listFolderIfExists(runtime.fs, folder);
  const logs = await Promise.all(names.map((name) => readTail(runtime, `${folder}/${name}`)));
  const nowMs = runtime.clock.nowMs();
  return logs.flatMap((log) => parseLateClients(log ?? "")).filter((atMs) => nowMs - atMs <= tenMinutesMs).length;
}

async function readConfig(
  runtime: Runtime,
  file: string,
): Promise<{ readonly config: ZooConfig } | { readonly problem: Problem }> {
  const { readZooConfig } = await loadZooKeeperServer();
  try {
    return { config: await readZooConfig(runtime, file) };
  } catch (thrown) {
    const sample = `${file.slice(0, file.lastIndexOf("/") + 1)}zoo_sample.cfg`;
    if ((await runtime.fs.stat(file)) !== null || (await runtime.fs.stat(sample)) === null)
      return { problem: reportThrown("SL-DOCTOR-ZOO-CFG-BROKEN", thrown, file) };
    const copy = { kind: "copy-file", from: sample, path: file } as const;
    return { problem: error("SL-DOCTOR-ZOO-SAMPLE", { file }, sample, formatCopyCommand(sample, file), copy) };
  }
}

function toConfigFacts(config: ServerSettings): ConfigFacts {
  const { dataDir, dataLogDir, clientPort, purge } = config;
  const servers = [...config.servers.values()];
  return {
    dataDir,
    dataLogDir,
    clientPort,
    servers: servers.map(({ id, host, quorumPort, electionPort }) => ({ id, host, quorumPort, electionPort })),
    serverLines: servers.map((one) => `server.${one.id}=${one.host}:${one.quorumPort}:${one.electionPort}:${one.type}`),
    purgeHours: purge.intervalHours,
    quorumListenOnAllIps: config.quorumListenOnAllIps,
  };
}

/** Infers the id from a folder named after a port: folder 8001 belongs to `server.1=127.0.0.1:8001:9001`. */
function findIdByPort({ servers, dataDir }: ServerSettings, configFile: string): number | null {
  const folders = new Set([...configFile.split("/"), ...dataDir.split("/")]);
  const named = [...servers.values()].filter(({ quorumPort, electionPort, client }) =>
    [quorumPort, electionPort, client?.port].some((port) => folders.has(String(port))),
  );
  return named.length === 1 ? (named[0]?.id ?? null) : null;
}

/** Infers the id from a numbered file name: zoo2.cfg belongs to `server.2`. */
function findIdByName({ servers }: ServerSettings, configFile: string): number | null {
  const id = Number(/(\d+)\.(?:cfg|properties)$/.exec(configFile)?.[1]);
  return servers.has(id) ? id : null;
}

const responseTimeoutMs = 2000;

async function queryServer(runtime: Runtime, host: { host: string; port: number }): Promise<ServerResponse> {
  let text: string;
  try {
    text = await sendFourLetterWord(runtime, host, "srvr", responseTimeoutMs);
  } catch (error) {
    return { state: classifyError(error), counters: null };
  }
  if (!/ZooKeeper|whitelist/i.test(text)) return { state: "closed", counters: null };
  const mode = /^Mode: (leader|follower|observer|standalone)$/m.exec(text)?.[1];
  if (mode === undefined) return { state: text.includes("whitelist") ? "restricted" : "looking", counters: null };
  const monitored = await sendFourLetterWord(runtime, host, "mntr", responseTimeoutMs).catch(() => "");
  const lines = [...monitored.matchAll(/^zk_(\w+)\t(-?[\d.]+)$/gm)];
  return {
    state: mode as ServingMode,
    version: parseServerVersion(text),
    counters: lines.length === 0 ? null : new Map(lines.map(([, name = "", value]) => [name, Number(value)])),
  };
}

function classifyError(error: unknown): ServerResponse["state"] {
  const cause = error instanceof Error ? error.cause : null;
  if (!(cause instanceof NetError)) return "silent";
  if (cause.code === "ECONNRESET") return "closed";
  return cause.code === "ETIMEDOUT" ? "silent" : "absent";
}

/** The maximum number of files to measure. A data folder that is never purged can contain thousands. */
const filesMax = 2000;

async function measureData({ fs }: Runtime, folders: readonly string[]): Promise<number> {
  let bytes = 0;
  for (const folder of folders) {
    const names = await listFolderIfExists(fs, `${folder}/version-2`);
    const files = names.filter((name) => /^(log|snapshot)\./.test(name)).slice(0, filesMax);
    for (const name of files) bytes += (await fs.stat(`${folder}/version-2/${name}`))?.size ?? 0;
  }
  return bytes;
}
