/** Collects the facts about a cluster from its daemons. Each request has a timeout. */

import { retryProbe } from "../../platform/base/index.ts";
import { type ClusterSummary, NotAliveException } from "../../platform/wire/thrift/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";
import { isService } from "../../services/index.ts";
import { listAllSqliteFiles } from "../topology/states.ts";
import {
  type DaemonFacts,
  type ExpectedDaemon,
  type HealthFacts,
  hasLeader,
  isHalted,
  isServingClients,
  type TopologyFacts,
} from "./facts.ts";
import { callNimbusAt, type ProbeResult, probeDaemon } from "./probes.ts";
import { findSeverity } from "./report.ts";
import { findProblems } from "./rules.ts";
import { type HealthSource, listForeignDaemons } from "./source.ts";
import { fetchDrpcFunctions, fetchTopologyFacts } from "./topology-facts.ts";

/**
 * How far to look. `quick` asks the daemons. `machines` adds disks and out-of-memory kills, and firewalls if anything
 * is wrong. `files` is for the doctor, which also reads the cluster's files, and always looks for firewalls.
 */
export type Depth = "quick" | "machines" | "files";

type ProbedDaemon = DaemonFacts & ProbeResult;

/** The time that an election takes once the old leader is known to be gone. */
const electionMs = 1000;

/** Rejects only with the errors of `source`. */
export async function collectFacts(
  runtime: Runtime,
  source: HealthSource,
  depth: Depth = "quick",
): Promise<HealthFacts> {
  const facts = await askDaemons(runtime, source, depth);
  if (depth === "quick") return facts;
  const isNetworkDue = () => depth === "files" || findSeverity(findProblems(facts)) !== null;
  const found = await Promise.all([
    source.checkNetwork !== undefined && isNetworkDue() ? source.checkNetwork(facts.daemons) : [],
    source.checkResources?.(facts.daemons) ?? [],
  ]);
  return { ...facts, machineProblems: found.flat() };
}

async function askDaemons(runtime: Runtime, source: HealthSource, depth: Depth): Promise<HealthFacts> {
  const listing = source.listProcesses?.() ?? Promise.resolve([]);
  const [processes, probed, otherNimbus = null, outsideSurvey] = await Promise.all([
    listing,
    probeDaemons(runtime, source, listing).then((all) => (depth === "quick" ? all : awaitElections(runtime, all))),
    source.findOtherNimbus?.(listing),
    source.isInside ? null : source.surveyHosts?.(),
  ]);
  // Only the leader has the heartbeats.
  const nimbus =
    probed.find(({ summary, mode }) => summary && mode === "leader") ?? probed.find(({ summary }) => summary);
  const { summary, topologies } =
    otherNimbus === null && nimbus?.summary && nimbus.address
      ? await fetchTopologies(runtime, source, nimbus.address, nimbus.summary)
      : { summary: null, topologies: [] };
  const found = probed.map(({ summary: _, ...daemon }) => daemon);
  const daemons = summary === null ? found : matchSupervisors(found, summary);
  // The ui daemon collects the facts every second, so it surveys the hosts only to explain a failure.
  const isSurveyDue = source.isInside && daemons.some(({ responds }) => responds === false);
  const isWaiting = topologies.some((each) => each.summary.num_workers === 0 && each.summary.status !== "KILLED");
  const mayLackCode = otherNimbus === null && !hasLeader(summary) && daemons.some(isServingClients);
  return {
    nowSecs: runtime.clock.nowMs() / 1000,
    isInside: source.isInside,
    daemons,
    processes,
    summary,
    topologies,
    stateFiles: (isWaiting ? await source.queryState(listAllSqliteFiles) : null) ?? [],
    lostCode: (mayLackCode ? await source.findLostCode?.() : null) ?? [],
    otherNimbus,
    networkFaults: (await source.readNetworkFaults?.()) ?? [],
    idleStop: (await source.readIdleStop?.()) ?? null,
    survey: (isSurveyDue ? await source.surveyHosts?.() : outsideSurvey) ?? null,
  };
}

/**
 * Probes all daemons. A daemon that does not respond is probed again, unless its process is known not to be running.
 */
async function probeDaemons(
  runtime: Runtime,
  source: HealthSource,
  listing: Promise<HealthFacts["processes"]>,
): Promise<ProbedDaemon[]> {
  const getState = async ({ id }: ExpectedDaemon) => (await listing).find((each) => each.id === id)?.state ?? "unknown";
  const mayRun = async (daemon: ExpectedDaemon) => ["running", "unknown"].includes(await getState(daemon));
  const probe = async (daemon: ExpectedDaemon) => {
    const result = await retryProbe(
      () => probeDaemon(runtime, daemon),
      ({ responds }) => responds === false && mayRun(daemon),
    );
    return { ...daemon, ...result, process: await getState(daemon) };
  };
  const [daemons, services] = await Promise.all([
    Promise.all(source.daemons.map(probe)),
    retryProbe(
      async () => source.probeServices?.(),
      async (found) =>
        (await Promise.all(source.daemons.filter(({ role }) => found?.get(role) === false).map(mayRun))).includes(true),
    ),
  ]);
  return daemons.map((daemon) => ({ ...daemon, responds: services?.get(daemon.role) ?? daemon.responds }));
}

/** Probes the daemons that know no leader again, so that an election in progress isn't reported as a fault. */
async function awaitElections(runtime: Runtime, daemons: readonly ProbedDaemon[]): Promise<readonly ProbedDaemon[]> {
  const servers = daemons.filter(({ role }) => role === "zookeeper");
  const canElect = 2 * servers.filter(({ responds }) => responds).length > servers.length;
  if (!canElect || !daemons.some(({ mode }) => mode === "looking")) return daemons;
  await pause(runtime.timers, electionMs);
  const probeAgain = async (daemon: ProbedDaemon) =>
    daemon.mode === "looking" ? { ...daemon, ...(await probeDaemon(runtime, daemon)) } : daemon;
  return Promise.all(daemons.map(probeAgain));
}

/** A topology that has ended meanwhile is removed from the summary. */
async function fetchTopologies(
  runtime: Runtime,
  { queryState, daemons }: HealthSource,
  address: NonNullable<ExpectedDaemon["address"]>,
  summary: ClusterSummary,
): Promise<Pick<HealthFacts, "summary" | "topologies">> {
  const hasServices = daemons.some(({ role }) => isService(role));
  const hasDrpc = daemons.some(({ role }) => role === "drpc");
  const found = new Map<string, TopologyFacts | "ended">();
  const listMissing = () => summary.topologies.filter(({ id }) => !found.has(id));
  const fetchMissing = () =>
    callNimbusAt(runtime, address, async (calls) => {
      for (const topology of listMissing()) {
        const fetchAll = async (): Promise<TopologyFacts> => ({
          ...(await fetchTopologyFacts(calls, queryState, topology, hasServices)),
          ...(hasDrpc && { drpcFunctions: await fetchDrpcFunctions(runtime, calls, topology.id, summary) }),
        });
        const facts = await fetchAll().catch((error: unknown) => {
          if (!NotAliveException.is(error)) throw error;
          return "ended" as const;
        });
        found.set(topology.id, facts);
      }
      // Ignore the error, because the health rules report each topology whose details could not be fetched.
    }).catch(() => {});
  if (summary.topologies.length > 0) await retryProbe(fetchMissing, () => listMissing().length > 0);
  return {
    summary: { ...summary, topologies: summary.topologies.filter(({ id }) => found.get(id) !== "ended") },
    topologies: [...found.values()].filter((facts) => facts !== "ended"),
  };
}

/** Matches the expected supervisors to those registered with nimbus, and adds any that storm-lab did not start. */
function matchSupervisors(daemons: readonly DaemonFacts[], { supervisors }: ClusterSummary): DaemonFacts[] {
  const expected = daemons.filter(({ role }) => role === "supervisor");
  const unmatched = new Set(expected.filter((daemon) => !isHalted(daemon)));
  const match = (fits: (daemon: DaemonFacts) => boolean) =>
    [...unmatched].some((each) => fits(each) && unmatched.delete(each));
  const foreign = supervisors
    .filter(({ host }) => !match((each) => each.host === host) && !expected.some((each) => each.host === host))
    // Match the rest with any running supervisor, because the user may have changed a node's `storm.local.hostname`.
    .filter(() => !match(({ process }) => process === "running"))
    .map(({ host }) => ({ host, port: 0 }));
  return [
    ...daemons.map((each) =>
      expected.includes(each) ? { ...each, responds: !isHalted(each) && !unmatched.has(each) } : each,
    ),
    ...listForeignDaemons("supervisor", foreign).map(
      (each): DaemonFacts => ({ ...each, id: `supervisor ${each.host}`, process: "unknown", responds: true }),
    ),
  ];
}
