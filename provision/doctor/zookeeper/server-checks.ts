/** Diagnoses ZooKeeper servers from the collected facts. This code is pure. */

import { formatWriteCommand } from "../../../src/platform/base/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { advise, reportLostQuorum } from "../../../src/storm/health/index.ts";
import { error, warning } from "../finding.ts";
import { findOutliers } from "../outliers.ts";
import type { PeerFacts } from "./peer-facts.ts";
import type { ServerFacts } from "./server-facts.ts";

type ConfiguredServer = ServerFacts & { readonly config: NonNullable<ServerFacts["config"]> };

export function checkServers(servers: readonly ServerFacts[]): Problem[] {
  const configured = servers.filter(isConfigured);
  return [
    ...servers.flatMap(({ problem }) => problem ?? []),
    ...checkNumbers(configured),
    ...checkLists(configured),
    ...checkShared(configured),
    ...checkAnswers(configured),
    ...configured.flatMap(checkCounters),
  ];
}

/** Checks that each ensemble member has a unique id in myid, and a matching `server.N` line. */
function checkNumbers(servers: readonly ConfiguredServer[]): Problem[] {
  const cloned = servers.flatMap(checkMachineId);
  if (cloned.length > 0) return cloned;
  const members = servers.filter(({ config }) => config.servers.length > 1);
  const owners = new Map<string, ConfiguredServer>();
  const isListed = ({ config, myid }: ConfiguredServer) => config.servers.some(({ id }) => String(id) === myid);
  for (const sure of [true, false])
    for (const server of members.filter(isListed))
      if (!owners.has(String(server.myid)) && (!sure || server.myid === String(server.ownId)))
        owners.set(String(server.myid), server);
  return members
    .filter((server) => owners.get(String(server.myid)) !== server)
    .map((server) => reportWrongId(server, owners));
}

function checkMachineId({ config, myid, machineId = null }: ConfiguredServer): Problem[] {
  const claimed = config.servers.find(({ id }) => String(id) === myid);
  if (claimed === undefined || machineId === null || claimed.id === machineId) return [];
  const file = `${config.dataDir}/myid`;
  const write = formatWriteCommand(String(machineId), file);
  return [
    error("SL-DOCTOR-MYID-CLONED", { file, found: claimed.id, host: claimed.host, id: machineId }, file, {
      en: `run this command, then restart ZooKeeper: ${write}`,
      zh: `请运行以下命令，然后重启 ZooKeeper：${write}`,
    }),
  ];
}

function reportWrongId(
  { config, myid, machineId, ...server }: ConfiguredServer,
  owners: ReadonlyMap<string, ConfiguredServer>,
): Problem {
  const ownId = machineId ?? server.ownId;
  const free = config.servers.map(({ id }) => String(id)).filter((id) => !owners.has(id));
  const candidateIds = ownId !== null && free.includes(String(ownId)) ? [String(ownId)] : free;
  const [id] = candidateIds;
  const file = `${config.dataDir}/myid`;
  const isSure = id !== undefined && candidateIds.length === 1;
  const write = isSure ? formatWriteCommand(id, file) : null;
  const values = { file, id: candidateIds.join(" / "), found: myid ?? "" };
  if (myid === null) {
    const safe = isSure ? ({ kind: "write-file", path: file, text: `${id}\n` } as const) : undefined;
    return error("SL-DOCTOR-MYID-MISSING", values, file, write, safe);
  }
  const other = owners.get(myid);
  if (other !== undefined)
    return error("SL-DOCTOR-MYID-TWICE", { ...values, other: `${other.config.dataDir}/myid` }, file, write);
  return error("SL-DOCTOR-MYID", values, file, write);
}

function checkLists(servers: readonly ConfiguredServer[]): Problem[] {
  return findOutliers(servers, ({ config }) => config.serverLines.join("\n")).map(({ odd, usual }) =>
    error("SL-DOCTOR-ZOO-CFG", { file: odd.configFile, other: usual.configFile }, odd.configFile),
  );
}

/** Copies of one zoo.cfg on one machine may share a folder or a port that only one server can use. */
function checkShared(servers: readonly ConfiguredServer[]): Problem[] {
  const hosts = new Set(servers.flatMap(({ config }) => config.servers.map(({ host }) => host)));
  if (hosts.size > 1) return [];
  const found: Problem[] = [];
  for (const key of ["dataDir", "clientPort"] as const) {
    const first = new Map<string, string>();
    for (const { config, configFile } of servers) {
      const value = config[key];
      if (value === null) continue;
      const other = first.get(String(value));
      if (other === undefined) first.set(String(value), configFile);
      else found.push(error("SL-DOCTOR-ZK-SHARED", { file: configFile, other, key, value }, configFile));
    }
  }
  return found;
}

const modes = new Set<string>(["leader", "follower", "observer", "standalone", "restricted"]);

function checkAnswers(servers: readonly ConfiguredServer[]): Problem[] {
  const leaders = servers.filter(({ answer }) => answer.state === "leader" || answer.state === "standalone");
  return [
    ...(leaders.length > 1 ? [error("SL-DOCTOR-ZK-LEADERS", { leaders: leaders.length }, "srvr")] : []),
    ...servers
      .filter(({ answer }) => answer.state === "closed")
      .map((server) =>
        warning("SL-DOCTOR-ZK-CONNECTIONS", { server: formatName(server) }, formatClientAddress(server)),
      ),
  ];
}

/**
 * Checks whether the servers of some zoo.cfg files serve clients. `peers` are their ensemble's servers on other
 * machines. For a whole cluster, the diagnosis of its daemons does this.
 */
export function checkServing(all: readonly ServerFacts[], peers: readonly PeerFacts[] = []): Problem[] {
  const servers = all.filter(isConfigured);
  const members = Math.max(servers.length, ...servers.map(({ config }) => config.servers.length));
  const down = servers.filter(({ answer }) => !modes.has(answer.state));
  const absent = servers.filter(({ answer }) => answer.state === "absent");
  const where = servers.map(formatClientAddress).join(", ");
  if (servers.length > 1 && down.length === servers.length)
    return [
      { ...reportLostQuorum(servers.length - absent.length, members, absent[0] && advise(absent[0].start)), where },
    ];
  const running = members - peers.filter(({ election, mode }) => election.state === "closed" && mode === null).length;
  const lacksPeers = servers.length === 1 && servers[0]?.answer.state === "looking" && 2 * running <= members;
  return lacksPeers ? [{ ...reportLostQuorum(running, members), where }] : down.flatMap(reportNotServing);
}

function reportNotServing(server: ConfiguredServer): Problem[] {
  const { answer, start, configFile: file } = server;
  const node = formatClientAddress(server);
  if (answer.state === "absent")
    return [warning("SL-DOCTOR-SILENT", { process: "ZooKeeper", node, file }, file, start)];
  return answer.state === "closed" ? [] : [warning("SL-DOCTOR-ZK-DOWN", { server: formatName(server) }, node)];
}

function isConfigured(server: ServerFacts): server is ConfiguredServer {
  return server.config !== null;
}

/** The limit for the average fsync time: a tenth of ZooKeeper's `fsync.warningthresholdms` for a single fsync. */
const slowSyncMs = 100;
/** The minimum number of fsyncs for a meaningful average. */
const syncsMin = 10;
/** The minimum number of expired sessions to report. A few expire whenever a machine sleeps. */
const lateClientsMin = 10;
const gigabyte = 1024 ** 3;

function checkCounters(server: ConfiguredServer): Problem[] {
  const { answer, config, configFile, dataBytes, lateClients } = server;
  const count = (name: string) => answer.counters?.get(name) ?? 0;
  const where = `mntr, ${formatClientAddress(server)}`;
  const name = formatName(server);
  const found: Problem[] = [];
  const syncMs = Math.round(count("avg_fsynctime"));
  if (syncMs >= slowSyncMs && count("cnt_fsynctime") >= syncsMin)
    found.push(warning("SL-DOCTOR-ZK-FSYNC", { server: name, syncMs, max: count("max_fsynctime") }, where));
  const refused = count("connection_rejected");
  if (refused > 0) found.push(warning("SL-DOCTOR-ZK-REFUSED", { server: name, refused }, where));
  if (lateClients >= lateClientsMin)
    found.push(warning("SL-DOCTOR-ZK-SESSIONS", { server: name, expired: lateClients }, where));
  if (config.purgeHours === 0 && dataBytes > gigabyte)
    found.push(
      warning(
        "SL-DOCTOR-ZK-PURGE",
        { folder: config.dataDir, gigabytes: (dataBytes / gigabyte).toFixed(1) },
        configFile,
      ),
    );
  return found;
}

/** Returns the server's id, or else its client address. */
function formatName(server: ConfiguredServer): string {
  const { config, myid, ownId } = server;
  return config.servers.length > 1 ? (myid ?? String(ownId ?? "?")) : formatClientAddress(server);
}

function formatClientAddress({ config }: ConfiguredServer): string {
  return `127.0.0.1:${config.clientPort ?? "?"}`;
}
