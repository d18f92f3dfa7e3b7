/**
 * Finds out what is wrong with the daemons of a Storm cluster and with its topologies, from facts about them.
 * This code is pure.
 */
import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import { formatRaiseArgs } from "../../../src/storm/conf/index.ts";
import { findAwaitedFiles, formatRecoveryOptions, formatSqliteFile } from "../../../src/storm/topology/states.ts";
import { error, type Finding, warning } from "../finding.ts";
import type { ServiceFacts, ZooKeeperFacts } from "./service-facts.ts";
import type { TopologyFacts } from "./topology-facts.ts";

/** How a command of the user reaches this cluster. */
export interface ClusterAccess {
  /** `--cluster classroom`, or `--config storm.yaml`. */
  readonly option: string;
  /** True means that storm-lab runs the daemons, so its commands can start them. */
  readonly isOurs: boolean;
}

/** Without ZooKeeper nothing else works, so nothing else is reported. */
export function checkServices(facts: ServiceFacts, reach: ClusterAccess): Finding[] {
  const { memory, unreadable, supervisors, topologies, silent, unfetched } = facts;
  const { servers, root, state } = memory;
  if (state === "away") return [error("SL-DOCTOR-ZK-AWAY", { servers }, servers)];
  if (state === "refused") return [error("SL-DOCTOR-ZK-ROOT-REFUSED", { root, servers }, root)];
  const free = (supervisors ?? []).reduce((sum, { slots, usedSlots }) => sum + slots - usedSlots, 0);
  return [
    ...(state === "missing" ? [error("SL-DOCTOR-ZK-ROOT", { root, servers }, root)] : checkClocks(memory)),
    ...unreadable.slice(0, unreadableShownMax).map(({ path, what, isOfStorm }) => {
      const command = isOfStorm ? `zk get ${quoteTypedArg(path)}` : `zk delete ${quoteTypedArg(path)} --recursive`;
      return warning("SL-DOCTOR-ZNODE", { what }, path, on(reach, command));
    }),
    ...checkLeader(facts, reach),
    ...(supervisors ?? []).flatMap(({ host, problem }) =>
      problem === undefined ? [] : [error("SL-DOCTOR-NO-SLOTS", { host, problem }, host)],
    ),
    ...silent.map(({ place, key }) =>
      error("SL-DOCTOR-DRPC", { place, key }, place, formatStartCommand(reach, "drpc")),
    ),
    ...unfetched
      .filter(({ seconds }) => seconds >= unfetchedMinSecs)
      .map(({ name, seconds, place }) => warning("SL-DOCTOR-DRPC-FUNCTION", { name, seconds }, place)),
    ...topologies.flatMap(
      (topology) =>
        checkStateFiles(topology, facts, reach) ??
        checkOnlyHost(topology, supervisors, reach) ??
        checkTopology(topology, free, reach),
    ),
  ];
}

/** After these are removed, the next ones are shown. */
const unreadableShownMax = 20;
/** A topology fetches a call within milliseconds. If its worker is being replaced, it takes seconds. */
const unfetchedMinSecs = 5;
/** Storm's shortest normal timeouts are 30 s. In a classroom they are 5 s. */
export const skewMaxMs = 3000;

function checkClocks({ aheadMs, clocks, servers }: ZooKeeperFacts): Finding[] {
  const all = [{ host: "localhost", aheadMs }, ...clocks];
  return all
    .filter((one) => Math.abs(one.aheadMs) > skewMaxMs)
    .map((one) => warning("SL-DOCTOR-SKEW", { host: one.host, seconds: Math.round(one.aheadMs / 1000) }, servers));
}

function checkLeader({ leader, seeds }: ServiceFacts, reach: ClusterAccess): Finding[] {
  if (leader === null) return [error("SL-DOCTOR-NIMBUS-LEADER", { seeds }, seeds, formatStartCommand(reach, "nimbus"))];
  const { host, port, seed, problem } = leader;
  return problem === null ? [] : [error("SL-DOCTOR-NIMBUS-NAME", { host, port, seed, problem }, seed)];
}

/** Null means that the topology does not wait for the host of a state. */
function checkStateFiles(topology: TopologyFacts, facts: ServiceFacts, reach: ClusterAccess): Finding[] | null {
  const { name, workers, status } = topology;
  const hosts = (facts.supervisors ?? []).map(({ host }) => host);
  const files = findAwaitedFiles(facts.sqliteFiles ?? [], topology, hosts);
  if (workers > 0 || status === "KILLED" || files.length === 0) return null;
  const submit = on(reach, `submit TOPOLOGY.ts --name ${quoteTypedArg(name)}`);
  return files.map((file) => {
    const { fresh, restore } = formatRecoveryOptions(file, hosts);
    const code = file.isLost ? "SL-DOCTOR-STATE-LOST" : "SL-DOCTOR-STATE-UNREACHABLE";
    const values = { topology: name, host: file.host, file: formatSqliteFile(file) };
    return error(code, values, file.host, `${submit} ${fresh}   ${submit} ${restore}`);
  });
}

/**
 * Free slots on other hosts do not help a topology that must run on one host. Null means that that is not its trouble.
 */
function checkOnlyHost(
  topology: TopologyFacts,
  supervisors: ServiceFacts["supervisors"],
  reach: ClusterAccess,
): Finding[] | null {
  const { name, host, workers } = topology;
  if (host === undefined || workers > 0) return null;
  const hosts = (supervisors ?? []).flatMap((each) => (each.slots > each.usedSlots ? [each.host] : [])).sort();
  return [
    error("SL-DOCTOR-TOPOLOGY-HOST", { topology: name, host, hosts: hosts.join(", ") || "-" }, on(reach, "status")),
  ];
}

function checkTopology(topology: TopologyFacts, free: number, reach: ClusterAccess): Finding[] {
  const { name, status, wantedWorkers: desired, workers, errors, spouts, messageSecs } = topology;
  const found: Finding[] = [];
  if (status === "ACTIVE" && workers < desired) {
    const more = reach.isOurs ? on(reach, "scale supervisor=+1") : null;
    found.push(warning("SL-DOCTOR-SLOTS", { topology: name, workers, wanted: desired, free }, on(reach, "list"), more));
  }
  for (const key of topology.missingBlobs ?? [])
    found.push(warning("SL-DOCTOR-BLOB-LOST", { topology: name, key }, on(reach, "blobstore list")));
  for (const { kind, component = "Java", count } of topology.losses ?? []) {
    const code = kind === "late-tuples" ? "SL-DOCTOR-TUPLES-DROPPED" : "SL-DOCTOR-RECORDS-DELETED";
    found.push(error(code, { topology: name, component, count }, on(reach, `get-errors ${quoteTypedArg(name)}`)));
  }
  for (const { component, worker, secondsAgo, text, memory, isOver, isOfBatch } of errors) {
    if (memory !== undefined) {
      const values = { topology: name, host: worker, error: text, seconds: secondsAgo };
      const fix = memory.suggestedMb === null ? null : on(reach, formatRaiseArgs(name, memory.suggestedMb));
      found.push((memory.isFatal ? error : warning)("SL-DOCTOR-WORKER-MEMORY", values, worker, fix));
      continue;
    }
    if (component === "__system" && !topology.hasStarted) {
      const values = { topology: name, host: worker, error: text };
      found.push(error("SL-DOCTOR-WORKER-START", values, worker, on(reach, `get-errors ${quoteTypedArg(name)}`)));
      continue;
    }
    // A worker that dies again and again is told by the log of its supervisor.
    if (component === "__system" && reach.isOurs) continue;
    const isFile = /ENOENT|no such file|FileNotFoundException/i.test(text);
    const values = { component, topology: name, host: worker, error: text, seconds: secondsAgo };
    const general = isOfBatch ? "SL-DOCTOR-BATCH-ERROR" : "SL-DOCTOR-COMPONENT-ERROR";
    const code = isFile ? "SL-DOCTOR-FILE-MISSING" : general;
    const report = isOver === true ? warning : error;
    found.push(
      report(code, values, worker, isFile || isOfBatch ? null : on(reach, `get-errors ${quoteTypedArg(name)}`)),
    );
  }
  for (const { id: component, failed, completeMs } of spouts) {
    const where = on(reach, `monitor ${quoteTypedArg(name)}`);
    const code = component.startsWith("$mastercoord-") ? "SL-DOCTOR-BATCHES-FAILED" : "SL-DOCTOR-TUPLES-FAILED";
    if (failed > 0) found.push(warning(code, { component, topology: name, failed }, where));
    // If the mean is above half of the timeout, some tuples take longer than the timeout.
    else if (completeMs > messageSecs * 500)
      found.push(warning("SL-DOCTOR-TUPLES-LATE", { component, topology: name, completeMs, messageSecs }, where));
  }
  return found;
}

function on({ option }: ClusterAccess, args: string): string {
  return `storm-lab ${args} ${option}`;
}

function formatStartCommand(reach: ClusterAccess, role: string): string | null {
  return reach.isOurs ? on(reach, `start ${role}`) : null;
}
