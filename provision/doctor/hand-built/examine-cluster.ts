/** Examines the running cluster that a storm.yaml names. */

import { parseProperties, quoteTypedArg } from "../../../src/platform/base/index.ts";
import { readTextIfExists } from "../../../src/runtime/index.ts";
import type { RegisteredTopology } from "../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../src/storm/conf/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { applyRules, buildHealthReport, collectFacts, createHandBuiltSource } from "../../../src/storm/health/index.ts";
import type { FileContext } from "../files/file-context.ts";
import { checkServices } from "../storm/service-checks.ts";
import { gatherServiceFacts, type ServiceFacts } from "../storm/service-facts.ts";
import { checkDivergedServers } from "../zookeeper/diverged-servers.ts";
import { type CheckedYaml, checkLive } from "./live-checks.ts";
import { gatherLiveFacts, isServing, type LiveFacts } from "./live-facts.ts";
import { checkMembers } from "./member-checks.ts";
import { isCutOff, type PortProbe } from "./port-probe.ts";

export interface ExaminedCluster {
  readonly findings: readonly Problem[];
  readonly probes: readonly PortProbe[];
  /** The version of Storm that the cluster's daemons report, or null if none does. */
  readonly version: string | null;
  /** True if a ZooKeeper server of the cluster is serving. */
  readonly isLive: boolean;
  /** True if the cluster is running, and all of its daemons are on this machine. */
  readonly isOneMachine: boolean;
  /** A host on which a DRPC server is running, or null if none was found. */
  readonly drpcHost: string | null;
  readonly topologies: readonly RegisteredTopology[];
}

/** Four rounds of probes, each of which may wait for a blocked port twice, and a supervisor's heartbeat. */
const liveLimitMs = 30_000;

/** Returns null if the cluster could not be examined, which `context.attempts` then reports. */
export async function examineCluster(context: FileContext, yaml: CheckedYaml): Promise<ExaminedCluster | null> {
  const { runtime, machine, attempts } = context;
  const { file } = yaml;
  const gather = async () => gatherLiveFacts(runtime, machine, yaml.conf, await listClientPorts(context));
  const live = await attempts.to(file, null, gather, liveLimitMs);
  if (live === null) return null;
  const { zooKeepers, seeds, nimbuses, slots, drpcPorts, otherDrpc, registrations } = live;
  const conf = withoutDeadServers(yaml.conf, live);
  const clusterOption = `--config ${quoteTypedArg(file)}`;
  const isLive = zooKeepers.some(isServing);
  const probes = [...zooKeepers, ...seeds, ...nimbuses, ...slots, ...drpcPorts];
  const daemons = createHandBuiltSource(runtime, yaml.conf).daemons.map((daemon) => {
    const probe = probes.find(({ host, port }) => host === daemon.address?.host && port === daemon.address.port);
    if (probe?.state === "closed") return { ...daemon, connectFailure: "refused" as const };
    return probe !== undefined && isCutOff(probe) ? { ...daemon, connectFailure: "unreachable" as const } : daemon;
  });
  const [services, health] = await Promise.all([
    isLive ? attempts.to(file, null, () => gatherServiceFacts(runtime, conf)) : null,
    collectFacts(runtime, { ...createHandBuiltSource(runtime, conf), daemons }, "files"),
  ]);
  const version = health.summary?.nimbuses[0]?.version ?? null;
  return {
    findings: [
      ...checkLive(yaml, live),
      ...(await checkDivergedServers(runtime, zooKeepers.filter(isServing))),
      ...checkMembers(live, version, buildHealthReport(health, clusterOption).starting),
      ...(services === null ? [] : checkServices(withoutExplained(services, live), clusterOption)),
      ...applyRules(health).map((problem) => ({ ...problem, where: file, clusterOption })),
    ],
    probes,
    version: version ?? registrations?.supervisors[0]?.version ?? null,
    isLive,
    topologies: registrations?.topologies ?? [],
    isOneMachine: nimbuses.length > 0 && probes.every(({ isLocal }) => isLocal),
    drpcHost: (otherDrpc ?? drpcPorts.find(({ state }) => state === "open"))?.host ?? null,
  };
}

/** Returns the client ports of the ZooKeeper servers that run on this machine. */
async function listClientPorts({ runtime, daemons }: FileContext): Promise<number[]> {
  const servers = daemons.filter(({ role }) => role === "zookeeper");
  const texts = await Promise.all(servers.map(({ configFile }) => readTextIfExists(runtime.fs, configFile)));
  const lines = texts.flatMap((text) => parseProperties(text ?? "")).filter(({ key }) => key === "clientPort");
  return lines.map(({ value }) => Number(value)).filter((port) => port > 0);
}

/** Leaves out the servers that are known not to answer, so that other checks neither wait nor guess why. */
function withoutDeadServers(conf: StormConf, { zooKeepers, seeds }: LiveFacts): StormConf {
  const serving = zooKeepers.filter(isServing).map(({ host }) => host);
  const isOpen = (name: unknown) => seeds.some(({ host, state }) => host === name && state === "open");
  return new StormConf({
    ...conf.values,
    ...(serving.length > 0 ? { "storm.zookeeper.servers": serving } : {}),
    "nimbus.seeds": [conf.get("nimbus.seeds") ?? []].flat().filter(isOpen),
  });
}

/** Replaces the results of the general checks with those of the port probes, which know more. */
function withoutExplained(services: ServiceFacts, { nimbuses }: LiveFacts): ServiceFacts {
  const isExplained = nimbuses.some(isCutOff) || nimbuses.some(({ isLocal, state }) => isLocal && state === "closed");
  return { ...services, leader: isExplained ? null : services.leader };
}
