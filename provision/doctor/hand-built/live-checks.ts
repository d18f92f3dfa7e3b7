/** Compares a storm.yaml with the cluster that is really running. This code is pure. */

import { quoteTypedArg, writeJson } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import { stormSupports } from "../../../src/storm/client/index.ts";
import type { RegisteredTopology } from "../../../src/storm/cluster-state/index.ts";
import type { StormConf } from "../../../src/storm/conf/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { advise } from "../../../src/storm/health/index.ts";
import { formatHost } from "../../../src/zookeeper/index.ts";
import { error, warning } from "../finding.ts";
import type { LiveFacts, NimbusProbe } from "./live-facts.ts";
import { isCutOff, type PortProbe } from "./port-probe.ts";

export interface CheckedYaml {
  readonly file: string;
  readonly conf: StormConf;
  /** The keys that the file sets. */
  readonly keys: readonly string[];
  /** The key from which clients take the seeds. Storm 1 prefers `nimbus.host`. */
  readonly seedsKey: "nimbus.seeds" | "nimbus.host";
}

/** Ports that cannot be reached at all are left to `checkProbes`, and the state of each daemon to the general rules. */
export function checkLive(yaml: CheckedYaml, live: LiveFacts): Problem[] {
  const ofSettings = checkNimbusSettings(yaml, live);
  if (ofSettings.length > 0) return ofSettings;
  return [
    ...checkZooKeepers(yaml, live),
    ...checkNimbuses(yaml, live),
    ...checkLostCode(yaml, live),
    ...checkDrpc(yaml, live),
  ];
}

function describeSetting({ conf, keys }: CheckedYaml, key: string): Text {
  const value = writeJson(key === "nimbus.host" ? conf.getStrings("nimbus.seeds")[0] : conf.get(key));
  return keys.includes(key)
    ? { en: `${key} is ${value}`, zh: `${key} 是 ${value}` }
    : { en: `${key} is not set and defaults to ${value}`, zh: `未设置 ${key}，默认值为 ${value}` };
}

function reportWrongServer(yaml: CheckedYaml, key: string, daemon: string, found: PortProbe, right: unknown): Problem {
  const line = `${key}: ${writeJson(right)}`;
  const values = { key, setting: describeSetting(yaml, key), daemon, place: formatHost(found) };
  return error("SL-DOCTOR-WRONG-SERVER", values, yaml.file, {
    en: `add this line, then restart the daemons that read the file: ${line}`,
    zh: `请添加以下配置，然后重启读取该文件的守护进程：${line}`,
  });
}

/** Finds out whether the nimbus that answers keeps its state somewhere else than this file says. */
function checkNimbusSettings({ file, conf }: CheckedYaml, { seeds, nimbuses, zooKeepers }: LiveFacts): Problem[] {
  const nimbus = seeds.find((seed) => seed.conf !== null);
  // Servers that have no quorum prove nothing, and other names may mean the same servers.
  if (nimbus === undefined || nimbuses.length > 0 || zooKeepers.some(({ mode }) => mode === "looking")) return [];
  const findDifferent = (key: string) => {
    const [own, other] = [conf.get(key), nimbus.conf?.[key]].map((value) => writeJson(value ?? null));
    return own === other ? [] : [{ key, own: String(own), other: String(other), host: nimbus.host }];
  };
  const keys = [
    "storm.zookeeper.root",
    "storm.zookeeper.port",
    ...(zooKeepers.some(isCutOff) ? [] : ["storm.zookeeper.servers"]),
  ];
  return keys
    .flatMap(findDifferent)
    .slice(0, 1)
    .map((values) => error("SL-DOCTOR-NIMBUS-SETTING", values, file));
}

function checkZooKeepers(yaml: CheckedYaml, { zooKeepers, otherZooKeeper: other }: LiveFacts): Problem[] {
  if (other !== null) {
    const isPort = zooKeepers.some(({ address }) => address === other.address);
    if (isPort) return [reportWrongServer(yaml, "storm.zookeeper.port", "ZooKeeper", other, other.port)];
    const found = reportWrongServer(yaml, "storm.zookeeper.servers", "ZooKeeper", other, [other.host]);
    return [other.mode === "standalone" ? found : { ...found, next: advise(suggestWholeEnsemble(other.host)) }];
  }
  const servers = zooKeepers.filter(
    (one, index) => zooKeepers.findIndex(({ address }) => address === one.address) === index,
  );
  const running = servers.filter(({ mode }) => mode !== null);
  const alone = servers.length > 1 ? running.filter(({ mode }) => mode === "standalone") : [];
  const leaders = running.filter(({ mode }) => mode === "leader").length;
  return [
    ...alone.map((one) => error("SL-DOCTOR-ZK-STANDALONE", { host: one.host }, formatHost(one))),
    ...(leaders > 1 ? [error("SL-DOCTOR-ZK-LEADERS", { leaders }, "srvr")] : []),
  ];
}

/** Only one member of the ensemble is known, and a file that lists no other would make Storm depend on that one. */
function suggestWholeEnsemble(host: string): Text {
  return {
    en: `set storm.zookeeper.servers to all the hosts in the server.N lines of zoo.cfg on ${host}, then restart the Storm daemons`,
    zh: `把 ${host} 上 zoo.cfg 的各个 server.N 行里的主机都写进 storm.zookeeper.servers，然后重启 Storm 的守护进程`,
  };
}

function checkNimbuses(yaml: CheckedYaml, { seeds, nimbuses }: LiveFacts): Problem[] {
  const isRegistered = (seed: NimbusProbe) =>
    nimbuses.some(
      ({ host, address, port }) =>
        port === seed.port && (host === seed.host || (address !== null && address === seed.address)),
    );
  if (seeds.some((seed) => seed.conf !== null || isRegistered(seed))) return [];
  // A nimbus that has registered a loopback name could be anywhere, and one that refuses connections may have died.
  const real = nimbuses.find(({ state }) => state === "open" || state === "blocked");
  if (real === undefined) return [];
  if (seeds.some(({ address }) => address === real.address))
    return [reportWrongServer(yaml, "nimbus.thrift.port", "nimbus", real, real.port)];
  const right = yaml.seedsKey === "nimbus.host" ? real.host : nimbuses.map(({ host }) => host);
  return [reportWrongServer(yaml, yaml.seedsKey, "nimbus", real, right)];
}

/** A nimbus that lacks the code of a topology leaves the leader election, and does not rejoin it until it restarts. */
function checkLostCode({ file, conf }: CheckedYaml, { registrations, nimbuses }: LiveFacts): Problem[] {
  if (registrations === null || registrations.hasCandidate || nimbuses.length === 0) return [];
  const [{ host, conf: settings }] = nimbuses as [NimbusProbe];
  const folder = String(settings?.["storm.local.dir"] ?? conf.get("storm.local.dir"));
  return registrations.topologies
    .filter(({ hasCode }) => !hasCode)
    .map((one) => reportLostCode(one, host, folder, file));
}

/** `folder` is the `storm.local.dir` of the nimbus on `host`, and `file` a storm.yaml of the cluster. */
export function reportLostCode({ id, paths }: RegisteredTopology, host: string, folder: string, file: string): Problem {
  const command = paths
    .map((path) => `storm-lab zk delete ${quoteTypedArg(path)} --config ${quoteTypedArg(file)}`)
    .join("; ");
  return error("SL-DOCTOR-CODE-LOST", { topology: id }, paths[0] ?? id, {
    en:
      `restore storm.local.dir (${folder}) on ${host} and restart nimbus. If it cannot be restored, run this command, ` +
      `restart nimbus and resubmit the topology: ${command}`,
    zh: `请恢复 ${host} 上的 storm.local.dir（${folder}）并重启 nimbus。如果无法恢复，请运行以下命令，然后重启 nimbus 并重新提交 topology：${command}`,
  });
}

function checkDrpc(yaml: CheckedYaml, { drpcPorts, otherDrpc, registrations, nimbuses }: LiveFacts): Problem[] {
  if (registrations === null || drpcPorts.some(({ state }) => state === "blocked")) return [];
  if (otherDrpc === null) {
    const running = drpcPorts.filter(
      ({ state, port }) => state === "open" && port === yaml.conf.getNumber("drpc.port"),
    );
    return drpcPorts
      .filter(({ host, state }) => state === "closed" && running.some((probe) => probe.host === host))
      .map((probe) => error("SL-DOCTOR-DRPC", { place: formatHost(probe) }, yaml.file));
  }
  const fix = suggestDrpcServers(otherDrpc.host);
  if (drpcPorts.length > 0)
    return [{ ...reportWrongServer(yaml, "drpc.servers", "DRPC", otherDrpc, null), next: advise(fix) }];
  // The nimbus of Storm 1 copies its own settings into each topology's conf.
  const isInherited = !stormSupports(registrations.supervisors[0]?.version ?? "", "currentConfig");
  if (isInherited && nimbuses.some(({ conf }) => Array.isArray(conf?.["drpc.servers"]))) return [];
  return [warning("SL-DOCTOR-DRPC-UNSET", { file: yaml.file }, yaml.file, fix)];
}

export function suggestDrpcServers(host: string): Text {
  const line = `drpc.servers: ${writeJson([host])}`;
  return {
    en: `add this line to storm.yaml on every machine, restart nimbus, then kill and resubmit the DRPC topologies: ${line}`,
    zh: `请在每台机器的 storm.yaml 中添加以下配置，重启 nimbus，再终止并重新提交 DRPC topology：${line}`,
  };
}
