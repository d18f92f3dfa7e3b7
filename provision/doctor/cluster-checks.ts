/** Finds out what is wrong with a cluster of this machine, from facts about it. This code is pure. */
import { javaMin } from "../../src/tools/index.ts";
import type { ProcessRow, StaleListener } from "../index.ts";
import type { RefusedConnection } from "./daemon-log.ts";
import { error, type Finding, warning } from "./finding.ts";
import { checkRefusedConnections } from "./refused.ts";
import { checkServices } from "./storm/service-checks.ts";
import type { ServiceFacts } from "./storm/service-facts.ts";
import { checkYamls } from "./storm/yaml-checks.ts";
import type { YamlFacts } from "./storm/yaml-facts.ts";
import { checkServers } from "./zookeeper/server-checks.ts";
import type { ServerFacts } from "./zookeeper/server-facts.ts";

export interface ClusterFacts {
  readonly name: string;
  readonly processes: readonly ProcessFacts[];
  readonly faults: number;
  readonly servers: readonly ServerFacts[];
  readonly yamls: readonly YamlFacts[];
  /** Null means that it could not be asked. */
  readonly services: ServiceFacts | null;
  /** The slots whose workers have ended recently. */
  readonly exits: readonly WorkerExits[];
  /** The connections that the cluster has refused recently. Default: none. */
  readonly refused?: readonly RefusedConnection[];
}

export interface ProcessFacts extends Pick<ProcessRow, "id" | "role" | "state" | "pid"> {
  /** The node's own name. */
  readonly host: string;
  /** The error at the end of its log. Null means that there is none. */
  readonly lastError: string | null;
  readonly logFile: string;
  /** Absent means that it listens at no old address. */
  readonly staleListener?: StaleListener | undefined;
  /** The major version of the Java that its machine has now. Absent means none, or that it does not matter. */
  readonly javaVersion?: number | undefined;
}

export interface WorkerExits {
  readonly topologyId: string;
  readonly slot: string;
  readonly count: number;
  /** True means that the worker has lived much longer since than between its exits. Default: false. */
  readonly isOver?: boolean;
  readonly lastError: string;
  readonly logFile: string;
}

/** If a daemon does not run, the findings that only follow from this are left out. */
const consequences = new Map<ProcessFacts["role"], Finding["code"]>([
  ["nimbus", "SL-DOCTOR-NIMBUS-LEADER"],
  ["drpc", "SL-DOCTOR-DRPC"],
]);
/** A single exit is a fault that the supervisor has already repaired. */
const exitsMin = 3;

export function checkCluster(facts: ClusterFacts): Finding[] {
  const { name, processes, servers, yamls, services, exits } = facts;
  const idle = new Set(processes.filter(({ state }) => state !== "running").map(({ id }) => id));
  const ofServers = checkServers(servers, ({ ownId }) => idle.has(`zookeeper${ownId}`));
  const isAsleep = ofServers.some(({ code }) => code === "SL-DOCTOR-ZK-MAJORITY" || code === "SL-DOCTOR-ZK-APART");
  const reported = new Set(
    processes.flatMap(({ role, state }) => (state === "running" ? [] : [consequences.get(role)])),
  );
  const reach = { option: `--cluster ${name}`, isOurs: true };
  return [
    ...ofServers,
    ...checkYamls(yamls),
    ...checkProcesses(facts),
    ...(services === null || isAsleep ? [] : checkServices(services, reach)).filter(({ code }) => !reported.has(code)),
    ...exits.filter(({ count }) => count >= exitsMin).map((each) => describeLoop(facts, each)),
    ...checkRefusedConnections(facts.refused ?? []),
  ];
}

/** A worker that V8 or the system ends logs no error. Node then writes to the file of its standard error. */
function describeLoop(
  facts: ClusterFacts,
  { topologyId, slot, count, isOver, lastError, logFile }: WorkerExits,
): Finding {
  const report = isOver === true ? warning : error;
  const logged = findFirstError(facts, topologyId) ?? lastError;
  if (logged !== "") return report("SL-DOCTOR-WORKER-LOOP", { slot, count, error: logged }, logFile);
  const errors = facts.services?.topologies.find(({ id }) => id === topologyId)?.errors ?? [];
  const reason = errors.find(({ memory }) => memory !== undefined)?.text ?? "its log has no error";
  return report("SL-DOCTOR-WORKER-LOOP", { slot, count, error: reason }, `${logFile}.err`);
}

/**
 * The last error in a Java worker's log is often only a result of the reported one.
 * That counts while no component has failed.
 */
function findFirstError({ services }: ClusterFacts, topologyId: string): string | undefined {
  const topology = services?.topologies.find(({ id }) => id === topologyId);
  const [only, ...others] = topology?.hasStarted === false ? topology.errors : [];
  return only?.component === "__system" && others.length === 0 ? only.text : undefined;
}

function checkProcesses({ name, processes, faults, services }: ClusterFacts): Finding[] {
  const on = (args: string) => `storm-lab ${args} --cluster ${name}`;
  const found: Finding[] = [];
  if (faults > 0) found.push(warning("SL-DOCTOR-NETWORK-FAULT", { faults }, on("fault list"), on("fault heal")));
  const known = services?.supervisors?.map(({ host }) => host) ?? null;
  for (const { id, role, state, pid, host, lastError, logFile, staleListener, javaVersion = 0 } of processes) {
    if (state === "stopped") {
      const safe = { kind: "start", cluster: name, process: id } as const;
      found.push(
        lastError === null
          ? error("SL-DOCTOR-STOPPED", { process: id }, on("ps"), on(`start ${id}`), safe)
          : error("SL-DOCTOR-ENDED", { process: id, error: lastError }, logFile, on(`start ${id}`), safe),
      );
    } else if (state === "paused") {
      const safe = { kind: "resume", cluster: name, process: id } as const;
      const report = role === "nimbus" && services?.leader === null ? error : warning;
      found.push(report("SL-DOCTOR-PAUSED", { process: id }, `process ${pid}`, on(`resume "${id}"`), safe));
    } else if (staleListener !== undefined) {
      const { address, port } = staleListener;
      found.push(error("SL-DOCTOR-OLD-ADDRESS", { process: id, address }, `${address}:${port}`, on(`restart ${id}`)));
    } else if (role === "supervisor" && known !== null && !known.includes(host)) {
      found.push(error("SL-DOCTOR-SUPERVISOR", { process: id }, `process ${pid}`, on(`logs ${id}`)));
    } else if (role === "supervisor" && javaVersion >= javaMin && services?.memory.hostsWithoutJava?.includes(host)) {
      const values = { process: id, version: javaVersion };
      found.push(warning("SL-DOCTOR-STALE-JAVA", values, `process ${pid}`, on(`restart ${id}`)));
    }
  }
  return found;
}
